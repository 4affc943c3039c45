/** `follow_protocol_run`: can these steps happen, and what can happen after them? */
import { stepSource } from '../../../common/exchange/regression.js'
import type { EnabledAction, Exploration } from '../../../common/report/exploring/exploring.js'
import { shortText } from '../../../common/text/laneTexts.js'
import { nodeChangesTexts } from '../../../common/wording/values.js'
import { machineIndexOf } from '../../../frontends/terminal/machineIndexOf.js'
import { type Call, runCells } from '../call.js'
import { notebookFor, withCell } from '../notebooks.js'
import { meantProtocol, namedProtocols, withoutOtherRuns } from '../protocols.js'
import type { ToolInputs } from '../tools.js'
import { nodesText } from './explain.js'

/** Maximum number of possible next steps in an answer. */
const maxNext = 15

export async function followRun(input: ToolInputs['follow_protocol_run'], call: Call): Promise<object> {
  const given = notebookFor(input, call.workspace)
  const index = machineIndexOf(given.cells, call.options.parts)
  const { constant } = meantProtocol(namedProtocols(index, given), input.protocol)
  const steps = (input.steps ?? []).map((step) => `  ${step},`)
  const text = [
    "import { explore as followSteps } from 'protocol-notebook'",
    ...[`await followSteps(${constant}, { from: [`, ...steps, '] })'],
  ].join('\n')
  const { notebook, asked } = withoutOtherRuns(withCell(given, text))
  const { outputs, errors, stopped } = await runCells(call, notebook, asked)
  const found = outputs.findLast((output) => output.type === 'exploration')
  if (!found) return { file: notebook.name, possible: false, why: errors ?? [stopped ?? 'The cells did not run.'] }
  return { file: notebook.name, possible: true, ...describe(found.report) }
}

function describe({ trace, moments, at, enabled, properties, why, fault }: Exploration): object {
  const violated = properties
    .filter((_, index) => moments[at].values[index] === 'violated')
    .map(({ name }) => ({ property: name, why: why[name] }))
  const next = enabled.map(({ step, violates }: EnabledAction) => ({
    step: stepSource(trace, step),
    leadsTo: [step.text, ...nodeChangesTexts(step.changes, shortText)].join('; '),
    ...(violates.length > 0 && { violates }),
  }))
  return {
    ...(trace.steps.length > 0 && { steps: trace.steps.map(({ text }, index) => `${index + 1}. ${text}`) }),
    nodes: nodesText(trace, trace.steps.length),
    ...(violated.length > 0 && { violated }),
    ...(fault && { fault }),
    next: next.slice(0, maxNext),
    ...(next.length > maxNext && { more: `${next.length - maxNext} more steps are possible.` }),
  }
}
