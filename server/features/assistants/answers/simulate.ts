/** `simulate_protocol`: how well does a protocol work? */

import type { SimulatedProperty } from '../../../common/report/simulation/simulation.js'
import { keyLines, measureLines } from '../../../common/text/measures.js'
import { plain } from '../../../common/text/style.js'
import { foundText, simulatedText } from '../../../common/wording/simulatedText.js'
import { machineIndexOf } from '../../../frontends/terminal/machineIndexOf.js'
import { simulatingCells } from '../../../frontends/terminal/run/addedCells.js'
import { factsOf } from '../../../runtime/language/cellFacts.js'
import { type Call, runCells } from '../call.js'
import { type Chosen, type Notebook, notebookFor, Refusal, withCell } from '../notebooks.js'
import { meantProtocol, namedProtocols, withoutOtherRuns } from '../protocols.js'
import type { ToolInputs } from '../tools.js'

const unwrapped = { style: plain, width: Number.POSITIVE_INFINITY }

export async function simulateProtocol(input: ToolInputs['simulate_protocol'], call: Call): Promise<object> {
  const given = notebookFor(input, call.workspace)
  const { notebook, asked } = withoutOtherRuns(simulating(given, input, call.options.parts))
  const { result, stopped, errors } = await runCells(call, notebook, asked, input)
  const describe = call.traces.describing(notebook, call.options.parts)
  return {
    file: notebook.name,
    ...(stopped && { stopped }),
    ...(errors && { errors }),
    simulations: result.simulations.map((report) => {
      const { protocol, line, scenario, world, warnings } = report
      const properties = Object.entries<SimulatedProperty>(report.properties)
      const violated = properties.flatMap(([property, { judgement, text, causes }]) => {
        const trace = causes[0]?.trace
        return judgement === 'violated' ? [describe({ line, protocol, property, text, ...(trace && { trace }) })] : []
      })
      const others = properties.flatMap(([property, { judgement, text }]) =>
        judgement === 'violated' || judgement === 'not violated' ? [] : [`${property}: ${judgement}. ${text}`],
      )
      const good = properties.flatMap(([property, { judgement }]) => (judgement === 'not violated' ? [property] : []))
      return {
        protocol,
        ...(scenario !== undefined && { scenario }),
        result: `${foundText(report)} ${simulatedText(report)}`,
        ...(violated.length > 0 && { violated }),
        ...(good.length > 0 && { notViolated: good }),
        ...(others.length > 0 && { others }),
        world: world.join(', '),
        ...(warnings && { warnings }),
        measures: [keyLines(report, unwrapped), ...measureLines(report, unwrapped)]
          .flat()
          .map((line) => line.trim().replace(/ {2,}/g, '  ')),
      }
    }),
  }
}

const defaultRuns = 20

/** Cells that simulate: those of the notebook, or new ones for its scenarios or for a protocol. */
function simulating(
  notebook: Notebook,
  { protocol, scenario, runs, seed = 1 }: ToolInputs['simulate_protocol'],
  parts: string,
): Chosen {
  const own = notebook.cells.filter((cell) =>
    factsOf(cell).runs.some((run) => run.name === 'simulate' && run.isAwaited),
  )
  const isOwnMeant = protocol === undefined && scenario === undefined && runs === undefined
  // Prefer the notebook's own simulations, which have the loads and latencies that its author chose.
  if (isOwnMeant && own.length > 0) return { notebook, asked: own }
  const how = { seed, runs: runs ?? defaultRuns, failFast: false }
  const cells = protocol === undefined ? simulatingCells(notebook.cells, { ...how, ...(scenario && { scenario }) }) : ''
  if (typeof cells !== 'string')
    return { notebook: { ...notebook, cells: [...notebook.cells, ...cells] }, asked: cells }
  if (scenario !== undefined) throw new Refusal(cells)
  const { constant } = meantProtocol(namedProtocols(machineIndexOf(notebook.cells, parts), notebook), protocol)
  const text = [
    "import { simulate as simulateRuns } from 'protocol-notebook'",
    `await simulateRuns(${constant}, ${JSON.stringify({ seed, runs: how.runs })})`,
  ].join('\n')
  return withCell(notebook, text)
}
