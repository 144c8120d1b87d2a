//! Puts the figures of a curve into words. Each is the lower median over the seeds.

use quorate_core::{Language, tr};

use crate::{Cell, Curve, Figure, FigureRange, RowResult, Spread, SurvivalVerdict, Table, Value};

/// The results of all points.
#[derive(Clone, Copy)]
pub struct CurveTable<'a> {
    /// The points.
    pub curve: &'a Curve,
    /// The result of each of the curve's [rows](Curve::rows) with the first seed.
    pub results: &'a [RowResult],
    /// The spread of each row. A curve needs at least that seed in it.
    pub spreads: &'a [Spread],
    /// The language.
    pub language: Language,
}

impl<'a> CurveTable<'a> {
    /// The comparison at one point.
    #[must_use]
    pub fn point(&self, point: usize) -> Table<'a> {
        let rows = point * self.curve.width()..(point + 1) * self.curve.width();
        Table {
            comparison: &self.curve.points[point],
            results: &self.results[rows.clone()],
            spreads: self.spreads.get(rows).unwrap_or_default(),
            language: self.language,
        }
    }

    /// The comparison at each point.
    pub fn points(&self) -> impl Iterator<Item = Table<'a>> + use<'a> {
        let table = *self;
        (0..self.curve.points.len()).map(move |point| table.point(point))
    }

    /// The number of seeds that every row has.
    #[must_use]
    pub fn seeds(&self) -> u64 {
        self.spreads.iter().map(|spread| spread.seeds).min().unwrap_or(1)
    }

    /// What the figures of a curve rest on.
    #[must_use]
    pub fn basis(&self) -> String {
        match self.seeds() {
            1 => tr!(self.language, "One run for each point.").to_owned(),
            count => tr!(self.language, "Medians of {count} runs."),
        }
    }

    /// What the figures assume, and what they leave out.
    #[must_use]
    pub fn model_limits(&self) -> &'static str {
        if self.curve.has_costs() {
            return tr!(
                self.language,
                "The costs are assumptions, so measure your own system. The model has no \
                 reconnection time, and its disks have no throughput limit. These figures do not \
                 rank real systems."
            );
        }
        tr!(
            self.language,
            "The model has an idle cluster and no reconnection time, and any default timeouts are \
             Quorate's own. These figures do not rank real systems."
        )
    }

    /// The conditions that all points and rows share.
    #[must_use]
    pub fn conditions(&self) -> String {
        let mut shared = self.point(0).condition_parts();
        for point in self.points() {
            let parts = point.condition_parts();
            shared.retain(|part| parts.contains(part));
        }
        shared.join(" · ")
    }

    /// The details that a row has at every point.
    #[must_use]
    pub fn details(&self, row: usize) -> String {
        let mut shared = self.point(0).detail_parts(row);
        for point in self.points() {
            let parts = point.detail_parts(row);
            shared.retain(|part| parts.contains(part));
        }
        shared.join(" · ")
    }

    /// The point to select at first: the lowest rate beyond a knee, or else the last point. Returns
    /// `None` if the picture should list every point instead. It should without charts, without
    /// costs, and if any point has a fault's verdict or a check that did not pass.
    #[must_use]
    pub fn first_selection(&self) -> Option<usize> {
        let positions = self.curve.positions()?;
        let is_plain = |spread: &Spread| {
            spread.survivals.is_empty() && spread.violation.is_none() && !spread.is_inconclusive
        };
        if !self.curve.has_costs() || !self.spreads.iter().all(is_plain) {
            return None;
        }
        let last = positions.len() - 1;
        let knees = (0..self.curve.width()).filter_map(|row| self.knee(row));
        let Some(knee) = knees.map(|knee| knee.throughput).min() else { return Some(last) };
        let beyond = (0..=last).filter(|point| positions[*point] > knee as f64);
        beyond.min_by(|one, other| positions[*one].total_cmp(&positions[*other])).or(Some(last))
    }

    /// A sentence about the last of the points at which a row has the most kinds of anomalies.
    pub(crate) fn worst_anomalies(&self, row: usize) -> Option<String> {
        let of_points = self.points().map(|point| point.anomalies(row)).enumerate();
        let (point, anomalies) = of_points.max_by_key(|(_, anomalies)| anomalies.len())?;
        if anomalies.is_empty() {
            return None;
        }
        Some(tr!(
            self.language,
            "{name} at {value}: {anomalies}",
            name = self.curve.row_name(row, self.language),
            value = self.curve.point_name(point)?,
            anomalies = anomalies.join(" · ")
        ))
    }

    /// What makes the points unequal, apart from the variable.
    #[must_use]
    pub fn warnings(&self) -> Vec<String> {
        let Curve { points, .. } = self.curve;
        let has_unequal_timeouts = |row: &usize| {
            points.iter().any(|point| point.rows[*row].fit != points[0].rows[*row].fit)
        };
        let rows = (0..self.curve.width()).filter(has_unequal_timeouts);
        let warnings = rows.map(|row| {
            tr!(
                self.language,
                "the timeouts of {name} suit each point differently; type them to keep them equal",
                name = self.curve.row_name(row, self.language)
            )
        });
        warnings.collect()
    }
}

impl Table<'_> {
    /// A figure's values over the seeds, for all clients or for the region with this index.
    #[must_use]
    pub fn spread(&self, row: usize, region: Option<usize>, figure: Figure) -> Option<FigureRange> {
        self.spreads.get(row)?.range(figure, region)
    }

    /// Like [`Self::cell`], with the median over the seeds.
    #[must_use]
    pub fn median_cell(&self, row: usize, region: Option<usize>, figure: Figure) -> Cell {
        let Some(range) = self.spread(row, region, figure) else {
            let value = tr!(self.language, "unknown" as figure).to_owned();
            return Cell { value, range: None, is_anomaly: false };
        };
        Cell {
            value: figure.format(range.median, self.language),
            range: range.format(figure, self.language),
            is_anomaly: figure.is_anomaly(Some(range.median)),
        }
    }

    /// What became of the row's writes. Returns `None` if it had no fault.
    #[must_use]
    pub fn survival(&self, row: usize) -> Option<SurvivalVerdict> {
        SurvivalVerdict::new(&self.spreads.get(row)?.survivals)
    }

    /// True if the row has an anomaly or a warning.
    pub(crate) fn has_findings(&self, row: usize) -> bool {
        !self.anomalies(row).is_empty() || !self.warnings(row).is_empty()
    }

    /// Each way in which the row failed or misled its clients with any seed.
    #[must_use]
    pub fn anomalies(&self, row: usize) -> Vec<String> {
        let language = self.language;
        let mut anomalies = Vec::new();
        for figure in Figure::ALL {
            let Some(FigureRange { min, median, max }) = self.spread(row, None, figure) else {
                continue;
            };
            // Any other anomaly already says more.
            if figure == Figure::Linearizable && !anomalies.is_empty() {
                continue;
            }
            let worst = if figure == Figure::Linearizable { min } else { max };
            let failure = |value: Value| match value {
                Value::Number(count) if figure.is_anomaly(Some(value)) => {
                    figure.failure(count, language)
                }
                _ => None,
            };
            anomalies.extend(failure(median).or_else(|| {
                Some(tr!(language, "{failure} in the worst run", failure = failure(worst)?))
            }));
        }
        anomalies
    }
}
