import { type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import { propertiesOf } from '../../properties/index.js'
import { type CheckOptions, PartitionSearch } from '../../search/index.js'
import { Model, pure } from '../../semantics/index.js'

/** @throws ProtocolError with the reason if the check cannot be made on many machines */
export function refuseOnCluster(protocol: Protocol, options: CheckOptions): void {
  const reason = reasonOfOptions(options) ?? reasonOfModel(pure(() => new Model(protocol)))
  if (reason) throw new ProtocolError(`"${protocol.name}": a check on a cluster ${reason}`)
}

function reasonOfOptions({ order, storage, reductions, checkpoint, states }: CheckOptions): string | undefined {
  const remove = (option: string) => `Remove \`${option}\`, or \`cluster\`.`
  if (order !== undefined && order !== 'breadth-first') return `is breadth-first. ${remove('order')}`
  if (storage !== undefined && storage !== 'exact') return `stores states exactly. ${remove('storage')}`
  if (reductions !== undefined && reductions !== 'none') return `has no reductions. ${remove('reductions')}`
  if (checkpoint !== undefined) return `keeps its checkpoints in the store. ${remove('checkpoint')}`
  if (states !== undefined) return 'cannot stop at a number of states. Use `depth` or `seconds` in place of `states`.'
  return undefined
}

function reasonOfModel(model: Model): string | undefined {
  const mayPend = (name: string) => model.observers.all.some((each) => each.property === name && each.mayPend)
  const ofPaths = propertiesOf(model.protocol).find(([name, { decidedBy }]) => decidedBy === 'path' || mayPend(name))
  if (ofPaths) {
    return `cannot judge "${ofPaths[0]}", because a property of the long run needs all states on one machine. Name the other properties in \`only\`, or remove \`cluster\`.`
  }
  const lacking = [
    model.times && 'clocks that machines read (`skew` in the timing)',
    model.relative && 'numbers that only grow (`growing`)',
    model.hasConditions && 'inputs with a condition (`when`)',
    model.queues && 'full queues (`capacity`)',
    !PartitionSearch.knows(model) && 'so many nodes',
  ].find((part) => part)
  return lacking ? `cannot hold ${lacking}. Remove \`cluster\`.` : undefined
}
