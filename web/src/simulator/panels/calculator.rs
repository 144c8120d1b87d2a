//! A protocol's parameter calculator, which has input fields for parameters and tables of derived
//! values.

use quorate_core::{Calculator, Matrix, MatrixCell, MatrixRow};
use quorate_diagram::class;
use quorate_lesson::ActionKind;
use quorate_player::Session;
use yew::{Html, classes, component, html};

use super::settings::LiveParameters;
use crate::simulator::context::{SimulatorContext, use_simulator};

fn calculate(session: &Session) -> Option<Calculator> {
    let setup = session.world().setup();
    session.world().monitor()?.calculator(&setup.parameters, setup.nodes.into())
}

/// Shows the calculator's inputs and result tables.
#[component]
pub(super) fn CalculatorSection() -> Html {
    let sim = &use_simulator();
    let Some(calculator) = sim.session.read(calculate) else { return Html::default() };
    html! {
        <section class="part calculator stack">
            <h2>{ calculator.title.render(sim.language()) }</h2>
            if sim.allows(ActionKind::Set) {
                <LiveParameters only={calculator.inputs} />
            }
            { for calculator.matrices.iter().map(|each| matrix(sim, each)) }
            <p><strong>{ calculator.conclusion.render(sim.language()) }</strong></p>
        </section>
    }
}

fn matrix(sim: &SimulatorContext, matrix: &Matrix) -> Html {
    let language = sim.language();
    let title = matrix.title.render(language);
    let headers =
        matrix.columns.iter().map(|it| html! { <th scope="col">{ it.render(language) }</th> });
    let cell = |cell: &MatrixCell| {
        let class = classes!("result", class::tone(cell.tone));
        let current = cell.is_current.then_some("true");
        html! {
            <td aria-current={current}><span {class}>{ cell.text.render(language) }</span></td>
        }
    };
    let row = |row: &MatrixRow| {
        let cells = row.cells.iter().map(cell);
        html! { <tr><th scope="row">{ row.title.render(language) }</th>{ for cells }</tr> }
    };
    let notes =
        matrix.notes.iter().map(|it| html! { <p class="faint">{ it.render(language) }</p> });
    html! {
        <div class="matrix">
            <h3>{ &title }</h3>
            if !matrix.rows.is_empty() {
                <div class="table-frame" tabindex="0" role="region" aria-label={title.clone()}>
                    <table>
                        <thead><tr><td />{ for headers }</tr></thead>
                        <tbody>{ for matrix.rows.iter().map(row) }</tbody>
                    </table>
                </div>
            }
            { for notes }
        </div>
    }
}
