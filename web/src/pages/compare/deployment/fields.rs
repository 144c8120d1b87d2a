//! The fields below the diagram: the rows, the fault, the requests, the costs and the variable.

use quorate_comparison::{Curve, Figure};
use quorate_core::{Language, tr};
use quorate_deployment_form::{CostOption, Edit, Fault, FaultKind, Form, Vary, seconds};
use quorate_scenario::limits::PLOTS_MAX;
use quorate_simulator::Costs;
use yew::{Callback, Html, html};

use super::controls::{Entry, edit_on_choice, emit, field, icon_button, line};
use super::editing::SharedForm;
use super::rows::Rows;
use crate::widgets::{Icon, Select, Switch};

pub(super) fn fields(
    form: &SharedForm,
    onedit: &Callback<Edit>,
    onscript: &Callback<()>,
    language: Language,
) -> Html {
    let kept = form.kept_lines();
    let fault = field(form.fault(), language, |fault| self::fault(form, fault, onedit, language));
    let costs = field(form.costs(), language, |costs| self::costs(costs, onedit, language));
    let vary = field(form.vary(), language, |vary| self::vary(form, vary, onedit, language));
    html! {
        <div class="deployment-fields">
            <Rows form={form.clone()} onedit={onedit.clone()} />
            { line(tr!(language, "Fault" as deployment), fault) }
            { line(tr!(language, "Requests" as deployment), requests(form, onedit, language)) }
            { line(tr!(language, "Cost" as deployment), costs) }
            { line(tr!(language, "Vary" as deployment), vary) }
            if form.curve().is_varied() {
                { line(tr!(language, "Plot" as deployment),
                    plot(form.curve(), onedit, language)) }
            }
            if !kept.is_empty() {
                <p class="note">{ tr!(language, "Also in this run, and kept when you edit:") }</p>
                <pre translate="no">{ kept.join("\n") }</pre>
                <button type="button" class="quiet" onclick={onscript.reform(|_| ())}>
                    { tr!(language, "Edit the script") }
                </button>
            }
        </div>
    }
}

fn fault(form: &Form, fault: Option<Fault>, onedit: &Callback<Edit>, language: Language) -> Html {
    let id = |kind: FaultKind| format!("{kind:?}");
    let mut options = vec![(String::new(), tr!(language, "None" as fault).to_owned())];
    options.extend(FaultKind::ALL.map(|kind| (id(kind), kind.label().as_str(language).to_owned())));
    let onchange = onedit.reform(move |value| {
        Edit::Fault(FaultKind::ALL.into_iter().find(|kind| id(*kind) == value))
    });
    let value = fault.as_ref().map_or_default(|fault| id(fault.kind));
    html! {
        <>
            <Select label={tr!(language, "Kind of fault")} {options} {value} {onchange} />
            if let Some(fault) = fault {
                { target(form, &fault, onedit, language) }
                <div class="deployment-period">
                    <Entry label={tr!(language, "Start of the fault, in seconds")} unit="s"
                        value={seconds(fault.from)} onchange={onedit.reform(Edit::FaultStart)} />
                    <span aria-hidden="true">{ "–" }</span>
                    <Entry label={tr!(language, "End of the fault, in seconds")} unit="s"
                        value={fault.until.map_or_default(seconds)}
                        placeholder={tr!(language, "no end")}
                        onchange={onedit.reform(Edit::FaultEnd)} />
                </div>
            }
        </>
    }
}

fn target(form: &Form, fault: &Fault, onedit: &Callback<Edit>, language: Language) -> Html {
    let onchange = onedit.reform(Edit::FaultTarget);
    if fault.kind == FaultKind::Loss {
        return html! {
            <Entry label={tr!(language, "Percentage of messages that are lost")} unit="%"
                value={fault.target.trim_end_matches('%').to_owned()} {onchange} />
        };
    }
    let options = Vec::from_iter(form.fault_targets(fault.kind).into_iter().map(|target| {
        let label = match target.as_str() {
            "leader" => tr!(language, "leader" as target),
            "follower" => tr!(language, "follower" as target),
            "minority" => tr!(language, "minority" as target),
            "majority" => tr!(language, "majority" as target),
            region => region,
        };
        (target.clone(), label.to_owned())
    }));
    html! {
        <Select label={tr!(language, "Target of the fault")} {options} value={fault.target.clone()}
            {onchange} />
    }
}

fn requests(form: &Form, onedit: &Callback<Edit>, language: Language) -> Html {
    let rate = field(form.rate(), language, |value| {
        html! {
            <Entry label={tr!(language, "Requests per second")} {value}
                unit={tr!(language, "per s" as unit)} onchange={onedit.reform(Edit::Rate)} />
        }
    });
    let reads = field(form.reads(), language, |value| {
        html! {
            <Entry label={tr!(language, "Percentage of reads")} {value}
                unit={tr!(language, "% reads" as unit)} onchange={onedit.reform(Edit::Reads)} />
        }
    });
    html! { <>{ rate }{ reads }</> }
}

fn costs(costs: Option<Costs>, onedit: &Callback<Edit>, language: Language) -> Html {
    html! {
        <>
            <Switch label={tr!(language, "CPU time and bandwidth")} on={costs.is_some()}
                onchange={onedit.reform(Edit::CountCosts)} />
            if let Some(costs) = costs {
                for option in CostOption::ALL {
                    { cost(option, costs, onedit, language) }
                }
            }
        </>
    }
}

fn cost(option: CostOption, costs: Costs, onedit: &Callback<Edit>, language: Language) -> Html {
    let label = match option {
        CostOption::Message => tr!(language, "CPU time per message"),
        CostOption::Entry => tr!(language, "CPU time per entry"),
        CostOption::Bandwidth => tr!(language, "Bytes/s per node"),
        CostOption::Value => tr!(language, "Bytes per value"),
    };
    let placeholder = (option == CostOption::Bandwidth).then(|| tr!(language, "no limit"));
    html! {
        <div class="deployment-wide">
            <Entry {label} unit={label} value={option.text(costs)} inputmode="text" {placeholder}
                onchange={onedit.reform(move |text| Edit::Cost(option, text))} />
        </div>
    }
}

fn vary(form: &Form, vary: Vary, onedit: &Callback<Edit>, language: Language) -> Html {
    let id = |vary: Vary| format!("{vary:?}");
    let options =
        Vary::ALL.map(|vary| (id(vary), vary.label().as_str(language).to_owned())).to_vec();
    let disabled =
        Vec::from_iter(Vary::ALL.into_iter().filter(|vary| !form.can_vary(*vary)).map(id));
    let onchange = edit_on_choice(onedit, move |value| {
        Vary::ALL.into_iter().find(|vary| id(*vary) == value).map(Edit::Vary)
    });
    html! {
        <>
            <div class="deployment-wide">
                <Select label={tr!(language, "Vary" as deployment)} {options} {disabled}
                    value={id(vary)} {onchange} />
            </div>
            if let Some(value) = form.values() {
                <div class="deployment-wide">
                    <Entry label={tr!(language, "Values" as deployment)} {value} inputmode="text"
                        unit={if vary == Vary::ElectionTimeout { "ms" } else { "" }}
                        onchange={onedit.reform(Edit::Values)} />
                </div>
            }
        </>
    }
}

/// The figures that the curve could plot, and does not.
fn unplotted(curve: &Curve) -> impl Iterator<Item = Figure> {
    let has_costs = curve.has_costs();
    let possible = Figure::ALL.into_iter().filter(move |figure| has_costs || !figure.needs_cost());
    possible.filter(|figure| !curve.plot.contains(figure))
}

fn plot(curve: &Curve, onedit: &Callback<Edit>, language: Language) -> Html {
    let next = unplotted(curve).next().filter(|_| curve.plot.len() < PLOTS_MAX);
    html! {
        <>
            <>{ for (0..curve.plot.len()).map(|index| chip(curve, index, onedit, language)) }</>
            if let Some(next) = next {
                { icon_button(Icon::Plus, tr!(language, "Plot another figure").into(),
                    emit(onedit, Edit::Plot([&curve.plot[..], &[next]].concat()))) }
            }
        </>
    }
}

/// A plotted figure, which can be replaced or removed.
fn chip(curve: &Curve, index: usize, onedit: &Callback<Edit>, language: Language) -> Html {
    let figure = curve.plot[index];
    let name = figure.heading().as_str(language);
    let mut without_figure = curve.plot.clone();
    without_figure.remove(index);

    let mut choices = Vec::from_iter(unplotted(curve));
    choices.insert(choices.partition_point(|other| *other < figure), figure);
    let options = Vec::from_iter(
        choices.iter().map(|choice| (choice.id().into(), choice.heading().as_str(language).into())),
    );
    let plotted = curve.plot.clone();
    let onchange = edit_on_choice(onedit, move |id| {
        let mut figures = plotted.clone();
        figures[index] = *choices.iter().find(|choice| choice.id() == id)?;
        Some(Edit::Plot(figures))
    });
    html! {
        <span class="deployment-chip" key={index}>
            <Select label={tr!(language, "Plotted figure {number}", number = index + 1)}
                {options} value={figure.id().to_owned()} {onchange} />
            if !without_figure.is_empty() {
                { icon_button(Icon::Close, tr!(language, "Do not plot “{name}”"),
                    emit(onedit, Edit::Plot(without_figure))) }
            }
        </span>
    }
}
