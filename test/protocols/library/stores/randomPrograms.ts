/** Random transactions on few rows, so that they conflict often. */
import type { RowChanges, RowFilter } from '../../../../server/api.js'
import { Random } from '../../../../server/engine/search/random.js'
import { type Item, levels, type Operation, type Statement } from './operations.js'

export type Pick = <const T>(options: readonly T[]) => T

export function pickerOf(seed: number): Pick {
  const random = new Random(seed)
  return (options) => options[random.below(options.length)]
}

function statementOf(pick: Pick): Statement {
  const table = pick(['a', 'a', 'a', 'a', 'a', 'b'])
  const [id, n, tag] = [pick([1, 1, 2, 2, 3]), pick([0, 0, 1, 2]), pick([1, 2, 3, null])]
  const comparison = { [pick(['id', 'n', 'tag'])]: { [pick(['not', 'lt', 'lte', 'gt', 'gte'])]: pick([1, 2]) } }
  const rare = pick<RowFilter<Item>>([{ tag }, { tag: { not: null } }, { id: { in: [id, 3] } }, { id, n }])
  const where = pick<RowFilter<Item>>([{ id }, { id }, { id }, { id }, {}, { n }, comparison, rare])
  const set = pick<RowChanges<Item>>([
    { n },
    { n: { increment: 1 } },
    { n: { increment: 1 } },
    { tag },
    { n, tag: { increment: 1 } },
  ])
  const options = {
    orderBy: pick(['id', 'n', 'tag']),
    descending: pick([false, true]),
    limit: pick([undefined, undefined, 1, 2]),
  }
  const kind = pick([
    'select',
    'select',
    'select',
    'lock',
    'lock',
    'update',
    'update',
    'update',
    'update',
    'delete',
    'insert',
    'ignore',
    'upsert',
  ])
  switch (kind) {
    case 'select':
      return { kind, table, where, options }
    case 'lock':
      return { kind: 'select', table, where, options: { ...options, forUpdate: pick([true, 'skip locked']) } }
    case 'update':
      return { kind, table, where, set }
    case 'delete':
      return { kind, table, where }
    case 'upsert':
      return { kind, table, row: { id, n, tag }, set }
    default:
      return { kind, table, row: { id: pick([id, 3, undefined]), n, tag } }
  }
}

export function randomPrograms(pick: Pick): Operation[][] {
  const common = pick([...levels, undefined])
  const transaction = (): Operation[] => [
    { kind: 'begin', isolation: common ?? pick(levels) },
    ...Array.from({ length: pick([1, 2, 3, 3]) }, () => statementOf(pick)),
    {
      kind: pick([0, 1, 2, 3, 4, 5]) ? 'commit' : pick(['rollback', 'rollback', 'rollback', 'rollback', 'disconnect']),
    },
  ]
  const single = () => [statementOf(pick)]
  const programOf = () =>
    pick([[transaction], [transaction], [transaction], [transaction, transaction], [single, single]]).flatMap((make) =>
      make(),
    )
  return Array.from({ length: pick([2, 3]) }, programOf)
}
