/** Texts about the children of a node. */
import type { ChildState, NodeState } from '../report/trace/trace.js'
import { l10n } from '../util/l10n.js'
import { stateText, valueText } from './values.js'

/** Describes a child in one line: `pending`, `working {attempts: 1}`. */
export function childText({ kind, value, context }: ChildState): string {
  if (kind === 'promise') return l10n.t('pending')
  const data = context === undefined ? '' : valueText(context)
  return [stateText(value ?? {}) || l10n.t('running'), data === '{}' ? '' : data].filter(Boolean).join(' ')
}

/** Rows for a table of a node's state: the name of each child, and its text. */
export const childRows = ({ children = {} }: NodeState): [name: string, text: string][] =>
  Object.entries(children).map(([path, child]) => [l10n.t('actor {0}', path), childText(child)])
