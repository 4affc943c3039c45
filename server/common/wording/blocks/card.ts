/** A protocol's card, without the machines. */
import type { ProtocolCard } from '../../report/output.js'
import { l10n } from '../../util/l10n.js'
import { valueText } from '../values.js'
import { type Line, line, muted } from './block.js'

export function roleLines({ role, nodes, durable, context }: ProtocolCard['roles'][number]): [nodes: Line, data: Line] {
  const kept = durable.length > 0 ? l10n.t(', durable: {0}', durable.join(', ')) : ''
  return [line(nodes.join(', '), { subject: role }), muted(l10n.t('context {0}', valueText(context)) + kept)]
}

export const propertyLines = ({ properties }: ProtocolCard): Line[] =>
  properties.map(({ name, kind }) => line(name, { kind }))
