//! Strings for the protocol's own diagram.

quorate_core::phrases! {
    TAB = "Diagram", "图解";
    CLUSTER_TAB = "Cluster", "集群";
    NAME = "Protocol diagram", "协议图解";
    MORE_PANELS = "More diagrams", "更多图解";
    FEWER_PANELS = "Fewer diagrams", "收起图解";
    SWAP_WITH_CLUSTER = "Swap with cluster", "与集群视图互换";
    SWAP_WITH_DIAGRAM = "Swap with diagram", "与图解互换";
}
