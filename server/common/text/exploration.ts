/**
 * Current state of an interactive exploration as text, for readers of files and terminals, who cannot choose an action.
 */
import type { EnabledAction, Exploration } from '../report/exploring/exploring.js'
import { nodesAfter, pictureAfter } from '../report/trace/presentState.js'
import { plural } from '../util/amounts.js'
import { nodeChangesTexts, nodeText, valueText } from '../wording/values.js'
import { columnsOf, cut, toLeft } from './columns.js'
import { shortText } from './laneTexts.js'
import { pictureLines } from './picture.js'
import { type Layout, linesText, plainLayout, wrap } from './style.js'

const contextWidth = 70

/** The nodes, the possible actions, and the violated properties. The text does not end with a line break. */
export function explorationText(exploration: Exploration, layout: Layout = plainLayout): string {
  const { protocol, trace, path, at, fault, enabled, properties, moments, starts } = exploration
  const { style, width } = layout
  const steps = path.indexOf(at)
  const nodes = nodesAfter(trace, steps)
  const ids = trace.nodes.map(({ id }) => id)
  const margin = Math.max(...ids.map(columnsOf))
  const lines = ids.flatMap((id) => {
    const { context, timers } = nodes[id]
    const waiting = timers.length > 0 ? `, timers: ${timers.join(', ')}` : ''
    const text = `${nodeText(nodes[id])} ${cut(valueText(context), contextWidth)}${waiting}`
    return wrap(text, width, `  ${toLeft(id, margin)}  `, ' '.repeat(margin + 6))
  })
  const violated = properties.filter((_, index) => moments[at].values[index] === 'violated').map(({ name }) => name)
  const whole = [
    style.bold(`${protocol}: ${steps === 0 ? 'the initial state' : `the state after ${plural(steps, 'step')}`}`),
    ...(starts ? wrap(`${moments[path[0]].text} (one of ${starts.length})`, width, '  ', '     ').map(style.dim) : []),
    ...trace.steps
      .slice(0, steps)
      .flatMap(({ text }, index) => wrap(text, width, `  ${index + 1}  `, '     ').map(style.dim)),
    ...lines,
    ...pictureLines(pictureAfter(trace, steps), 'Picture', layout),
    ...violated.map((name) => style.bad(`  “${name}” is violated: ${exploration.why[name]}`)),
    '',
    ...(fault ? wrap(fault, width).map(style.bad) : []),
    ...(enabled.length === 0 && !fault ? ['No action is possible here.'] : []),
    ...groupsOf(enabled, ids).flatMap(([group, actions]) => [
      style.bold(group),
      ...actions.flatMap((action) => actionLines(action, layout)),
    ]),
  ]
  return linesText(whole, style)
}

/** Groups the actions: first by node, then those of the network and of time, then faults. */
function groupsOf(enabled: readonly EnabledAction[], ids: readonly string[]): [string, EnabledAction[]][] {
  const actions = enabled.filter(({ fault }) => !fault)
  const groups: [string, EnabledAction[]][] = [
    ...ids.map((id): [string, EnabledAction[]] => [`${id} can`, actions.filter(({ node }) => node === id)]),
    ['Also possible', actions.filter(({ node }) => node === undefined)],
    ['Possible faults', enabled.filter(({ fault }) => fault)],
  ]
  return groups.filter(([, inside]) => inside.length > 0)
}

function actionLines({ step, violates, outside }: EnabledAction, { style, width }: Layout): string[] {
  const changes = nodeChangesTexts(step.changes, shortText)
  const sent = step.sent.map(({ type, to }) => `sends ${type} to ${to}`)
  const marks = [
    ...violates.map((name) => `violates “${name}”`),
    ...(outside ? ['leads to a state outside `within`'] : []),
  ]
  const does = [...changes, ...sent].join('; ')
  return [
    ...wrap(step.text, width, '  - ', '      '),
    ...(does ? wrap(does, width, '      ', '        ').map(style.dim) : []),
    ...marks.map((mark) => style.bad(`      ${mark}`)),
  ]
}
