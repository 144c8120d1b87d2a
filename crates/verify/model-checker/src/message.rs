//! The model checker's untimed representation of messages in flight.

use quorate_core::{AnyMessage, Command, Context, Digest, NodeId};

use crate::config::SearchConfig;

/// A message in flight.
#[derive(Clone, Debug)]
pub struct Message {
    /// The sender.
    pub from: NodeId,
    /// The recipient.
    pub to: NodeId,
    /// The content.
    pub content: Content,
}

/// The content of a [`Message`].
#[derive(Clone, Debug)]
pub enum Content {
    /// A protocol message from another node.
    Message(AnyMessage),
    /// A client request that was in flight when the search started, or a copy of a request.
    Request(Command, Context),
    /// A notification that the connection between the two nodes was closed.
    Disconnected,
}

impl Message {
    /// Returns a fingerprint of the content, sender and recipient.
    #[must_use]
    pub fn digest(&self) -> u64 {
        self.digest_with(&|node| node, AnyMessage::digest)
    }

    pub(crate) fn permuted_digest(
        &self,
        config: &SearchConfig,
        map: &dyn Fn(NodeId) -> NodeId,
    ) -> u64 {
        self.digest_with(map, |message| config.protocol.renamed_message_digest(message, map))
    }

    fn digest_with(
        &self,
        map: &dyn Fn(NodeId) -> NodeId,
        message_digest: impl FnOnce(&AnyMessage) -> u64,
    ) -> u64 {
        let (kind, content) = match &self.content {
            Content::Message(message) => (0, message_digest(message)),
            Content::Request(command, context) => (1, Digest::of(&(command, context))),
            Content::Disconnected => (2, 0),
        };
        let mut digest = Digest::default();
        digest.word(u64::from(map(self.from).code()) << 16 | u64::from(map(self.to).code()));
        digest.word(kind);
        digest.word(content);
        digest.finish()
    }
}
