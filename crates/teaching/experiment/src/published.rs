//! Published results from the Raft paper and Ongaro's thesis.

/// The quantile levels to compare, from p5 to the maximum.
pub(crate) const QUANTILE_LEVELS: [f64; 7] = [0.05, 0.25, 0.5, 0.75, 0.95, 0.99, 1.0];

/// The results in Figure 16 of the Raft paper for one election timeout range, in milliseconds.
pub(crate) struct PublishedElection {
    /// The minimum and maximum election timeout.
    pub(crate) range: (u64, u64),
    /// The quantiles at [`QUANTILE_LEVELS`], or NaN where unknown.
    quantiles: [f64; QUANTILE_LEVELS.len()],
    /// The mean, or NaN if unknown.
    mean: f64,
}

impl PublishedElection {
    /// Returns a quantile by index, if known.
    pub(crate) fn quantile(&self, index: usize) -> Option<f64> {
        self.quantiles.get(index).copied().filter(|time| !time.is_nan())
    }

    /// The mean, if it is known.
    pub(crate) fn mean(&self) -> Option<f64> {
        Some(self.mean).filter(|mean| !mean.is_nan())
    }

    /// The quantiles as points of a cumulative distribution.
    pub(crate) fn points(&self) -> impl Iterator<Item = (f64, f64)> + '_ {
        let levels = QUANTILE_LEVELS.into_iter().enumerate();
        levels.filter_map(|(index, level)| Some((self.quantile(index)?, level)))
    }
}

const fn entry(
    range: (u64, u64),
    quantiles: [f64; QUANTILE_LEVELS.len()],
    mean: f64,
) -> PublishedElection {
    PublishedElection { range, quantiles, mean }
}

/// Marks an unknown value.
const UNKNOWN: f64 = f64::NAN;

/// The data of Figure 16, digitized from the copy of the figure in the thesis (§9.4). The election
/// time of each trial can be read from the plot to within 0.2 ms, or 0.1% on the logarithmic axis.
///
/// The digitized data matches the four values reported in the text: a median of 287 ms for the
/// range 150 to 155 ms, a maximum of 513 ms for 150 to 200 ms, and a mean of 35 ms and a maximum of
/// 152 ms for 12 to 24 ms.
pub(crate) static FIGURE_16: &[PublishedElection] = &[
    entry(
        (150, 150),
        [17_400.0, 28_500.0, 40_700.0, 60_700.0, 121_000.0, 255_000.0, 528_000.0],
        UNKNOWN,
    ),
    entry((150, 151), [285.0, 737.0, 1_199.0, UNKNOWN, 4_007.0, 6_013.0, 8_232.0], UNKNOWN),
    entry((150, 155), [106.0, 154.0, 287.0, 435.0, 764.0, 1_242.0, 2_143.0], 345.0),
    entry((150, 175), [102.0, 121.0, 141.0, 164.0, 313.0, 467.0, 610.0], UNKNOWN),
    entry((150, 200), [104.0, 125.0, 146.0, 167.0, 296.0, 352.0, 513.0], UNKNOWN),
    entry((150, 300), [115.0, 144.0, 171.0, 208.0, 265.0, 415.0, 603.0], 181.0),
    entry((12, 24), [18.5, 24.5, 30.0, 42.2, UNKNOWN, UNKNOWN, 152.0], 35.0),
    entry((25, 50), [28.8, 35.4, 43.0, 52.5, 83.0, 118.4, 276.0], UNKNOWN),
    entry((50, 100), [UNKNOWN, 56.2, 66.7, 79.5, 119.8, 168.9, 253.0], UNKNOWN),
    entry((100, 200), [77.7, 100.1, 120.1, 145.2, 182.5, 277.1, 335.0], UNKNOWN),
];
