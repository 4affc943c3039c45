/** A node for each Maelstrom workload, in virtual time. It is right, unless it is given the name of a mistake. */
import type { maelstrom } from '../../../../protocols/library/index.js'
import { timeless } from './programs.js'

export type Workload = keyof typeof maelstrom

const set = (element: string, elements: string) => `
  if (type === 'read') {
    const all = [...list, ...(is('invents') ? [-1] : []), ...(is('repeats') ? list : []), ...unsure.splice(0)]
    ok({ ${elements}: all.length > 0 ? all : null })
  } else if (count % 7 === 0) { if (is('keeps what it refuses')) list.push(body.${element}); error(14) }
  else if (count % 3 === 0) { (is('drops what it has shown') ? unsure : list).push(body.${element}); error(13) }
  else { if (!(is('forgets') && count % 5 === 0)) list.push(body.${element}); ok() }`

const counter = `
  if (type === 'read') ok({ value: is('reads fractions') && !isFinal ? sum + 0.5 : sum })
  else if (count % 7 === 0) { if (is('adds what it refuses')) sum += body.delta; error(14) }
  else if (count % 97 === 0) { sum += body.delta; error(13) }
  else { sum += is('drops the sign') ? Math.abs(body.delta) : is('adds twice') ? 2 * body.delta : body.delta; ok() }`

const transactions = `
  const own = { ...data }
  const write = ([f, key, value]) => { own[key] = f === 'w' ? value : [...(own[key] ?? []), value] }
  if (is('writes first')) body.txn.filter(([f]) => f !== 'r').forEach(write)
  const isStale = is('reads an old snapshot') && body.txn.every(([f]) => f === 'r')
  const txn = body.txn.map(([f, key, value]) => {
    if (f === 'r') return [f, key, (isStale ? old : own)[key] ?? null]
    if (!is('writes first') && !is('stores nothing')) write([f, key, value])
    return [f, key, value]
  })
  const aborts = count % 7 === 0
  if (count % 10 === 0) old = data
  if (!aborts || is('keeps what it aborts')) data = own
  if (aborts) error(30)
  else ok({ txn: is('omits an operation') ? txn.slice(1) : txn })`

const handlers: Record<Workload, string> = {
  echo: `ok({ echo: is('shouts') ? body.echo.toUpperCase() : body.echo })`,
  uniqueIds: `ok({ id: is('wraps around') ? count % 100 : is('reorders keys') ? [{ a: 1, count }, { count: count - 1, a: 1 }][1 - count % 2] : count })`,
  broadcast: set('message', 'messages'),
  gSet: set('element', 'value'),
  counter,
  pnCounter: counter,
  transactions,
  listAppend: transactions,
  log: `
    if (type === 'send') {
      const log = (data[Number(body.key)] ??= [])
      const offset = is('fills gaps late') ? log.length ^ 1 : is('counts from -1') ? log.length - 1 : log.length
      const refuses = count % 7 === 0
      if (!refuses || is('keeps what it refuses')) log.push([offset, body.msg])
      if (is('appends twice')) log.push([offset + 1, body.msg])
      refuses ? error(14) : ok({ offset })
    } else if (type === 'poll') {
      const shown = ([key, from]) => {
        const all = (data[key] ?? []).filter(([at]) => at >= from).sort(([a], [b]) => a - b)
        const kept = all.filter(([at]) => !(is('keeps 2 entries') && at >= 2) && !(is('skips') && at === 1))
        return [key, is('reverses') ? kept.reverse() : is('invents') ? [...kept, [1e6, -1]] : kept.slice(0, 10)]
      }
      ok({ msgs: is('polls numbers') ? { 1: 5 } : Object.fromEntries(Object.entries(body.offsets).map(shown)) })
    } else {
      Object.assign(old, body.offsets)
      const offsets = { 1: is('invents a commit') ? 1e6 : 0, 2: old[2] ?? -1, 3: (old[3] ?? -1) + 1 }
      ok(is('lists no offsets') ? {} : { offsets })
    }`,
  linKv: `
    const { key } = body
    if (count % 10 === 0) old = { ...data }
    const value = (type === 'read' && is('reads an old snapshot') ? old : data)[key]
    if (count % 7 === 0) { if (type === 'write' && is('writes what it refuses')) data[key] = body.value; error(type === 'cas' ? 11 : 22) }
    else if (type === 'write') { data[key] = body.value; count % 97 === 0 ? error(13) : ok() }
    else if (value === undefined) error(type === 'cas' && key === 0 ? 22 : 20)
    else if (type === 'read') ok({ value })
    else if (value !== body.from && !is('does not compare')) error(22)
    else { data[key] = body.to; ok() }`,
}

/** The command of a node. `n1` does all the work: the others pass requests on as they are. */
export const nodeFor = (workload: Workload, mistake = ''): string[] =>
  timeless(
    `const { type } = body
    if (!/^c[0-9]+$/.test(src)) throw new Error(src + ' is not a client')
    const isFinal = body.msg_id >= 1e6
    const ok = (fields) => answer({ type: type + '_ok', ...fields })
    const error = (code) => answer({ type: 'error', code })
    if (type === 'topology') body.topology[dest] && !is('refuses the topology') ? ok() : error(12)
    else if (is('refuses everything')) error(11)
    else if (dest !== 'n1' && !is('works alone')) console.log(JSON.stringify({ src, dest: 'n1', body }))
    else { count++; ${handlers[workload]} }`,
    `const is = (name) => name === ${JSON.stringify(mistake)}
    let [count, sum, list, unsure, data, old] = [0, 0, [], [], {}, {}]`,
  )
