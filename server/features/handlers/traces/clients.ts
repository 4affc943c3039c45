/** Words for the pools and clients that the runs of a node share. */
import type { HistoryEntry, SharedClient } from '../../../../protocols/model/roles/asyncRuntime.js'
import { listed, plural } from '../../../common/util/amounts.js'
import { appendTo } from '../../../common/util/collections.js'

interface Context {
  readonly clients?: readonly SharedClient[]
  readonly runs?: readonly {
    readonly id: number
    readonly history: readonly HistoryEntry[]
    readonly open: readonly { readonly at: number }[]
  }[]
}

const runsText = (ids: readonly number[]): string =>
  `${ids.length > 1 ? 'runs' : 'run'} ${listed(ids.map((id) => `#${id}`))}`

function holdersText({ holders }: SharedClient): string {
  const living = [...new Set(holders)].filter(Boolean)
  const ended = holders.includes(0) ? ['a run that has ended without releasing it'] : []
  return listed([...(living.length > 0 ? [runsText(living)] : []), ...ended])
}

/** Keys for a trace. What has no name is left out. So is a pool, unless it has a leak or a run waits for it. */
export function shownClients({ clients = [] }: Context): Record<string, string> {
  const shown = new Map<string, string[]>()
  for (const client of clients.filter(({ name }) => name)) {
    const { name, phase, holders, queue } = client
    const key = name.replace(/^a /, '')
    const leaked = holders.filter((run) => run === 0).length
    const isQuietPool = key.startsWith('pool') && queue.length === 0
    if (phase !== 'open' && !isQuietPool)
      appendTo(shown, key, phase === 'paused' ? 'not ready' : phase === 'broken' ? phase : 'closed')
    if (holders.length > 0 && queue.length > 0) appendTo(shown, key, `held by ${holdersText(client)}`)
    else if (leaked > 0) appendTo(shown, key, `${plural(leaked, 'connection was', 'connections were')} not released`)
  }
  return Object.fromEntries([...shown].map(([key, texts]) => [key, texts.join(', ')]))
}

/** Such as `In api1, run #2 waits for a connection of a pool of 1, held by run #1.` */
export function waitSentences(node: string, { clients = [], runs = [] }: Context): string[] {
  const byCause = new Map<string, number[]>()
  for (const { id, history, open } of runs) {
    for (const entry of open.map(({ at }) => history[at])) {
      if (!('waitsFor' in entry)) continue
      const client = clients.find(({ queue }) => queue.some(({ run, ticket }) => run === id && ticket === entry.ticket))
      // Its turn has come.
      if (entry.ticket && !client) continue
      const cause = client?.holders.length
        ? `, held by ${holdersText(client)}`
        : client?.phase === 'ended'
          ? ', which has ended'
          : ''
      appendTo(byCause, entry.waitsFor + cause, id)
    }
  }
  return [...byCause].map(([cause, all]) => {
    const ids = [...new Set(all)]
    return `In ${node}, ${runsText(ids)} ${ids.length > 1 ? 'wait' : 'waits'} for ${cause}.`
  })
}
