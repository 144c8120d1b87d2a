//! The probe: its rate, its share of reads, and its period.

use quorate_core::time::SECOND;
use quorate_core::{Language, Ratio, Tick, tr};
use quorate_scenario::limits::{RATE_MAX, TIME_MAX};
use quorate_simulator::{Pace, Probe};

use crate::design::Design;
use crate::fault::{LEAD_TIME, RECOVERY_TIME};
use crate::lines::Line;
use crate::values::{duration, percentage, read_integer, read_per_mille};
use crate::{Field, Refusal};

/// The mean numbers of writes from each client before and after a region is lost. The verdict needs
/// one and ten of them, and arrivals are random.
const WRITES_BEFORE_LOSS: f64 = 10.0;
const WRITES_AFTER_LOSS: f64 = 40.0;

/// The earliest start of the requests when their rate varies. Between continents, Totem needs
/// seconds to form its first ring, which would lower its throughput and hide its knee.
const LOAD_TEST_START: Tick = 6 * SECOND;
/// The period of the requests when their rate varies. At thousands a second, a longer one would
/// keep the user waiting.
const LOAD_TEST_TIME: Tick = 2 * SECOND;
/// The time in which an overloaded cluster can then work off its backlog, without retries.
const BACKLOG_TIME: Tick = 10 * SECOND;
/// With hundreds of concurrent requests for one key, a check could not reach a verdict.
const LOAD_TEST_KEYS: u32 = 100;

/// The only probe of a script.
#[derive(Clone)]
pub(crate) struct Requests {
    pub(crate) from: Tick,
    /// The time of `probe off`.
    pub(crate) until: Option<Tick>,
    /// `rate` and a number, or an interval.
    pub(crate) pace: String,
    /// The name and the value of each option.
    pub(crate) options: Vec<[String; 2]>,
    /// What these words mean at the first point.
    pub(crate) probe: Probe,
}

impl Requests {
    /// Reads the `probe` lines, if they start one probe and at most stop it.
    pub(crate) fn read(lines: &[Line], probe: Probe) -> Option<Self> {
        let (start, rest) = lines.split_first()?;
        let until = match rest {
            [] => None,
            [stop] if stop.words() == ["probe", "off"] => Some(stop.time()?),
            _ => return None,
        };
        let words = start.words();
        let (pace, options) = match &words[1..] {
            ["rate", rate, options @ ..] => (format!("rate {rate}"), options),
            [interval, options @ ..] if *interval != "off" => ((*interval).to_owned(), options),
            _ => return None,
        };
        let (options, []) = options.as_chunks() else { return None };
        let options = options.iter().map(|option| option.map(str::to_owned)).collect();
        Some(Self { from: start.time()?, until, pace, options, probe })
    }

    pub(crate) fn lines(&self) -> Vec<Line> {
        let options = self.options.concat().join(" ");
        let start = format!("{} probe {} {options}", duration(self.from), self.pace);
        let mut lines = vec![Line { text: start.trim_end().to_owned(), order: self.from }];
        if let Some(order) = self.until {
            lines.push(Line { text: format!("{} probe off", duration(order)), order });
        }
        lines
    }

    pub(crate) fn set_rate(&mut self, text: &str, language: Language) -> Result<(), Refusal> {
        let rate = read_integer(text, RATE_MAX, language)?;
        self.pace = format!("rate {rate}");
        self.probe.pace = Pace::Rate(rate);
        Ok(())
    }

    pub(crate) fn set_reads(&mut self, text: &str, language: Language) -> Result<(), Refusal> {
        let per_mille = read_per_mille(text, language)?;
        let reads = format!("{}%", percentage(per_mille));
        self.probe.reads = Ratio::new(per_mille, 1_000);
        self.options.retain(|[name, _]| name != "reads");
        self.options.insert(0, ["reads".to_owned(), reads]);
        Ok(())
    }

    /// Does nothing if the script already has the option.
    fn add_option(&mut self, name: &str, value: String) {
        if self.options.iter().all(|[typed, _]| typed != name) {
            self.options.push([name.to_owned(), value]);
        }
    }

    /// The requests per second of all clients.
    pub(crate) fn rate(&self, clients: usize) -> f64 {
        match self.probe.pace {
            Pace::Rate(rate) => rate.into(),
            Pace::Interval(interval) => (clients as Tick * SECOND) as f64 / interval as f64,
        }
    }
}

impl Design {
    pub(crate) fn clients(&self) -> usize {
        match &self.placement {
            Field::Value(placement) => placement.clients.len(),
            _ => self.rows[0].setup.clients.into(),
        }
    }

    /// Prolongs the probe if it stops earlier, and the run with it.
    pub(crate) fn send_requests_until(&mut self, time: Tick) {
        let mut last = time;
        if let Field::Value(Requests { until: Some(until), .. }) = &mut self.requests {
            if *until >= time {
                return;
            }
            *until = time;
            last += RECOVERY_TIME;
        }
        if let Field::Value(end) = &mut self.end {
            *end = last.max(*end);
        }
    }

    /// Makes the run one that can have a knee: it has costs, and a short probe without a fault.
    pub(crate) fn prepare_load_test(&mut self, language: Language) -> Result<(), Refusal> {
        let has_sizes = self.rows.iter().all(|row| row.setup.protocol.has_payloads());
        if has_sizes && !self.has_costs() {
            self.count_costs(true, language)?;
        }
        // What the script sets may need the whole run.
        let (Field::Value(fault), Field::Value(end)) = (&mut self.fault, &mut self.end) else {
            return Ok(());
        };
        *fault = None;
        let requests = self.requests.edit(language)?;
        requests.from = requests.from.max(LOAD_TEST_START);
        let until = requests.from + LOAD_TEST_TIME;
        requests.until = Some(until);
        requests.add_option("keys", LOAD_TEST_KEYS.to_string());
        requests.add_option("timeout", duration(BACKLOG_TIME));
        *end = (until + BACKLOG_TIME).max(*end);
        Ok(())
    }

    /// Lets every client write often enough before and after the loss of a region.
    pub(crate) fn make_room_for_loss(&mut self, language: Language) -> Result<(), Refusal> {
        let clients = self.clients();
        let requests = self.requests.edit(language)?;
        let share = 1.0 - requests.probe.reads.per_mille() as f64 / 1_000.0;
        let writes_per_second = requests.rate(clients) * share / clients as f64;
        let seconds = |writes: f64| (writes / writes_per_second).ceil();
        if seconds(WRITES_BEFORE_LOSS + WRITES_AFTER_LOSS) > (TIME_MAX / SECOND / 2) as f64 {
            return Err(tr!(
                language,
                "The loss of a region is judged by its writes. Send more requests, or fewer reads."
            )
            .into());
        }
        let time_for = |writes| seconds(writes) as Tick * SECOND;
        let earliest = requests.from + time_for(WRITES_BEFORE_LOSS).max(LEAD_TIME);
        if let Field::Value(Some(fault)) = &mut self.fault {
            fault.from = fault.from.max(earliest);
            let until = fault.from + time_for(WRITES_AFTER_LOSS).max(2 * RECOVERY_TIME);
            self.send_requests_until(until);
        }
        Ok(())
    }
}
