/** Markdown text for the hover of a step: its action, and the state of the node before and after. */

import type { NodeId, NodeState, Trace } from '../../server/common/report/trace/trace.js'
import { l10n } from '../../server/common/util/l10n.js'
import { childRows } from '../../server/common/wording/children.js'
import { happeningText } from '../../server/common/wording/trace/happening.js'
import { stepOf } from '../../server/common/wording/trace/stepNumbers.js'
import { eventText, nodeText, valueText } from '../../server/common/wording/values.js'

const maxValueChars = 80

/** @param number number of the step, from 1 */
export function stepTable(trace: Trace, number: number): string {
  const step = trace.steps[number - 1]
  const head = `**${stepOf(trace, number)}**: ${escaped(happeningText(trace, step))}`
  const actor = 'node' in step.action ? [step.action.node] : []
  const tables = [...new Set([...actor, ...Object.keys(step.nodes)])].map((node) => {
    const state = stateBefore(trace, number, node)
    const [was, is] = [state, step.nodes[node] ?? state].map((each) => new Map(partsOf(each)))
    const lines = [...new Set([...was.keys(), ...is.keys()])].map((name) => {
      const [before, after] = [was.get(name) ?? '', is.get(name) ?? '']
      const isNew = before !== after
      return `| ${isNew ? `**${escaped(name)}**` : escaped(name)} | ${code(before)} | ${isNew ? `**${code(after)}**` : code(after)} |`
    })
    return [`| ${escaped(node)} | ${l10n.t('before')} | ${l10n.t('after')} |`, '|:--|:--|:--|', ...lines].join('\n')
  })
  const sent = step.sent.map(({ event, to }) => l10n.t('{0} to {1}', code(eventText(event)), escaped(to)))
  return [head, ...tables, ...(sent.length > 0 ? [l10n.t('Sent: {0}', sent.join(', '))] : [])].join('\n\n')
}

function partsOf(state: NodeState): [string, string][] {
  const { context, timers } = state
  const fields = typeof context === 'object' && context !== null ? Object.entries(context) : []
  return [
    [l10n.t('state'), nodeText(state)],
    ...fields.map(([name, field]): [string, string] => [name, valueText(field)]),
    ...childRows(state),
    [l10n.t('timers'), timers.join(', ') || l10n.t('none')],
  ]
}

/** Local state of a node before a step. */
function stateBefore({ initial, steps }: Trace, number: number, node: NodeId): NodeState {
  const before = steps.slice(0, number - 1).findLast(({ nodes }) => nodes[node])
  return (before ?? initial).nodes[node]
}

/** The text as code in Markdown. Characters that would end the code or the table cell are replaced. */
function code(text: string): string {
  if (text === '') return ''
  const short = text.length <= maxValueChars ? text : `${text.slice(0, maxValueChars - 1)}…`
  return `\`${short.replace(/`/g, 'ˋ').replace(/\|/g, '\\|').replace(/\s+/g, ' ')}\``
}

const escaped = (text: string): string => text.replace(/[\\`*_{}[\]()#+!|<>~]/g, '\\$&').replace(/\s+/g, ' ')
