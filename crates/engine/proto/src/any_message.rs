//! Messages without their types, as hosts hold them.

use std::any::Any;
use std::cell::Cell;
use std::fmt;
use std::rc::Rc;

use crate::digest::Digest;
use crate::protocol::{Message, Protocol};
use crate::view::MessageView;

/// An immutable message of any protocol.
#[derive(Clone)]
pub struct AnyMessage(Rc<dyn Payload>);

struct Envelope<M> {
    /// Computed on first use, since not every host needs it; 0 until then.
    digest: Cell<u64>,
    message: M,
}

impl<M> Envelope<M> {
    const fn new(message: M) -> Self {
        Self { digest: Cell::new(0), message }
    }
}

/// [`Message`] as far as hosts need it.
trait Payload: Any {
    fn digest(&self) -> u64;
    fn kind(&self) -> usize;
    fn view(&self) -> MessageView;
}

impl<M: Message> Payload for Envelope<M> {
    fn digest(&self) -> u64 {
        if self.digest.get() == 0 {
            self.digest.set(Digest::of(&self.message));
        }
        self.digest.get()
    }

    fn kind(&self) -> usize {
        self.message.kind().position()
    }

    fn view(&self) -> MessageView {
        self.message.view()
    }
}

impl AnyMessage {
    /// Wraps a message.
    #[must_use]
    pub fn new(message: impl Message) -> Self {
        Self(Rc::new(Envelope::new(message)))
    }

    /// The message as protocol `P` knows it, if it is one of `P`'s.
    #[must_use]
    pub fn typed<P: Protocol>(&self) -> Option<&P::Message> {
        let envelope: &dyn Any = &*self.0;
        envelope.downcast_ref().map(|envelope: &Envelope<_>| &envelope.message)
    }

    /// Position of its kind in [`Meta::kinds`](crate::Meta::kinds).
    #[must_use]
    pub fn kind(&self) -> usize {
        self.0.kind()
    }

    /// The fingerprint of its contents.
    #[must_use]
    #[inline]
    pub fn digest(&self) -> u64 {
        self.0.digest()
    }

    /// The message for readers.
    #[must_use]
    pub fn view(&self) -> MessageView {
        self.0.view()
    }
}

impl fmt::Debug for AnyMessage {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(&self.view(), out)
    }
}

/// A pool of messages that were delivered, whose memory the next ones reuse. That is quicker than
/// to free one and allocate another.
#[derive(Default)]
pub struct MessagePool(Vec<AnyMessage>);

impl MessagePool {
    /// Enough for the steady state of a small cluster.
    const CAPACITY: usize = 16;

    /// Takes a message that its host no longer needs.
    #[inline]
    pub fn recycle(&mut self, message: AnyMessage) {
        if Rc::strong_count(&message.0) == 1 && self.0.len() < Self::CAPACITY {
            self.0.push(message);
        }
    }

    /// Wraps a message.
    pub(crate) fn wrap<M: Message>(&mut self, message: M) -> AnyMessage {
        if let Some(mut used) = self.0.pop()
            && let Some(envelope) = Rc::get_mut(&mut used.0)
            && let Some(place) = (envelope as &mut dyn Any).downcast_mut()
        {
            *place = Envelope::new(message);
            return used;
        }
        AnyMessage::new(message)
    }
}

/// A copy is empty: memory that is shared cannot be reused.
impl Clone for MessagePool {
    fn clone(&self) -> Self {
        Self::default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::KindCode;

    #[derive(Clone, Hash, Debug)]
    struct Number(u64);

    impl Message for Number {
        fn kind(&self) -> KindCode {
            unreachable!("the pool does not ask")
        }

        fn view(&self) -> MessageView {
            unreachable!("the pool does not ask")
        }
    }

    #[test]
    fn a_reused_message_has_the_digest_of_its_new_contents() {
        let (mut pool, first) = (MessagePool::default(), AnyMessage::new(Number(1)));
        let (memory, _) = (Rc::as_ptr(&first.0), first.digest());
        pool.recycle(first);
        let second = pool.wrap(Number(2));
        assert!(std::ptr::addr_eq(Rc::as_ptr(&second.0), memory));
        assert_eq!(second.digest(), Digest::of(&Number(2)));
    }

    #[test]
    fn a_message_that_somebody_holds_is_not_reused() {
        let (mut pool, held) = (MessagePool::default(), AnyMessage::new(Number(1)));
        pool.recycle(held.clone());
        let digests = [pool.wrap(Number(2)).digest(), held.digest()];
        assert_eq!(digests, [2, 1].map(|number| Digest::of(&Number(number))));
    }
}
