/** The methods of the service: transactions and scripts, around the commands on data. */
import type { ServiceCall, ServiceMethods } from '../../library/async/service.js'
import { restartLifetimes } from '../../library/stores/expiry.js'
import type { Persisting } from '../../library/stores/persistence.js'
import type { Internal } from '../../library/stores/store.js'
import { refuse } from '../driver.js'
import { type Command, dataCommands, planOf } from './commands.js'
import { type Contents, Keyspace } from './keyspace.js'
import { runScript, shaOf } from './scripts.js'
import type { Reply } from './values.js'

/** A connection that watches keys, or is between MULTI and EXEC. */
interface Session {
  readonly caller: string
  readonly connection: string
  /** `changed` once one of the keys has been written. */
  watched: string[] | 'changed'
  queued?: Command[]
}

export interface State extends Contents, Persisting {
  sessions: Session[]
  /** By their SHA-1. */
  scripts: Map<string, string>
  /** What the clients take this server to be. */
  address: string
}

/** What a stand-in adds to its commands. */
export interface Envelope {
  /** Unique within the calling node. */
  readonly connection: string
  readonly address: string
  /** Set in the first request of a connection that a run has made. An earlier run may have had the same number. */
  readonly isNew?: true
  /** The scripts of EVAL, by the short names that stand for them in the commands, and so in traces. */
  readonly scripts?: Readonly<Record<string, string>>
}

const ok: Reply = { ok: 'OK' }

function keyspaceOf(call: ServiceCall, state: State): Keyspace {
  return new Keyspace(call, state, (key) => {
    for (const session of state.sessions)
      if (session.watched !== 'changed' && session.watched.includes(key)) session.watched = 'changed'
  })
}

/** Runs the commands of one connection without a break. @returns the last reply */
function serve(call: ServiceCall, state: State, commands: readonly Command[], envelope?: Envelope): Reply {
  const { connection = '', address = state.address, isNew, scripts = {} } = envelope ?? {}
  if (state.address && state.address !== address)
    refuse(
      `clients use Redis at ${state.address} and at ${address}, but redis() is one database. Give them one address.`,
    )
  state.address = address
  const isOwn = (each: Session): boolean => each.caller === call.caller && each.connection === connection
  const session = (!isNew && state.sessions.find(isOwn)) || { caller: call.caller, connection, watched: [] }
  state.sessions = [...state.sessions.filter((each) => !isOwn(each)), session]
  const request = new Request(state, session, keyspaceOf(call, state))
  const replies = commands.map(([name, ...args]) =>
    request.take(name === 'EVAL' && scripts[args[0]] ? [name, scripts[args[0]], ...args.slice(1)] : [name, ...args]),
  )
  state.sessions = state.sessions
    .filter(({ watched, queued }) => watched.length > 0 || queued)
    .sort((a, b) => (`${a.caller} ${a.connection}` < `${b.caller} ${b.connection}` ? -1 : 1))
  return withoutStatus(replies.at(-1) as Reply)
}

/** Only a script can distinguish a status reply from a string. */
const withoutStatus = (reply: Reply): Reply =>
  Array.isArray(reply) ? reply.map(withoutStatus) : (Object(reply).ok ?? reply)

class Request {
  constructor(
    readonly state: State,
    readonly session: Session,
    readonly keyspace: Keyspace,
  ) {}

  take(command: Command): Reply {
    const { session } = this
    const { queued, watched } = session
    const [name, ...keys] = command
    planOf(command)
    if (name === 'EXEC' || name === 'DISCARD') {
      if (!queued) return { error: `ERR ${name} without MULTI` }
      session.watched = []
      delete session.queued
      if (name === 'DISCARD') return ok
      return watched === 'changed' ? null : queued.map((each) => this.#run(each))
    }
    if (queued) {
      if (name === 'MULTI' || name === 'WATCH')
        refuse(`${name} comes inside a MULTI of its connection. Send each transaction at once, with multi()…exec().`)
      queued.push(command)
      return 'QUEUED'
    }
    if (name === 'MULTI') session.queued = []
    else if (name !== 'WATCH') return this.#run(command)
    else if (watched !== 'changed') session.watched = [...new Set([...watched, ...keys])].sort()
    return ok
  }

  #run(command: Command): Reply {
    const [name, first, ...args] = command
    if (dataCommands.has(name)) return this.keyspace.run(command)
    const plan = planOf(command)
    if ('error' in plan) return plan
    if (name === 'SCRIPT') return this.#manageScripts(first.toUpperCase(), args)
    if (name === 'UNWATCH') {
      this.session.watched = []
      return ok
    }
    const script = this.state.scripts.get(name === 'EVAL' ? this.#load(first) : first.toLowerCase())
    if (script === undefined) return { error: 'NOSCRIPT No matching script. Please use EVAL.' }
    return runScript(script, args, (each) => this.keyspace.run(each))
  }

  #manageScripts(action: string, args: Command): Reply {
    const { scripts } = this.state
    if (action === 'LOAD') return this.#load(args[0])
    if (action === 'EXISTS') return args.map((sha) => Number(scripts.has(sha.toLowerCase())))
    scripts.clear()
    return ok
  }

  #load(script: string): string {
    this.state.scripts.set(shaOf(script), script)
    return shaOf(script)
  }
}

/** An input or a machine's message comes without an envelope. */
function opened<Item>(args: readonly (Item | Internal<Envelope>)[]): [Item[], Envelope?] {
  const envelope: Envelope | undefined = Object(args.at(-1)).$internal
  return [(envelope ? args.slice(0, -1) : args) as Item[], envelope]
}

export const methods = {
  command(state, ...args: (string | Internal<Envelope>)[]): Reply {
    const [[name, ...words], envelope] = opened(args)
    return serve(this, state, [[String(name).toUpperCase(), ...words.map(String)]], envelope)
  },
  /** MULTI, the commands and EXEC in one step, because no other connection can see what is queued. */
  transaction(state, ...args: (Command | Internal<Envelope>)[]): Reply {
    const [commands, envelope] = opened(args)
    return serve(this, state, [['MULTI'], ...commands, ['EXEC']], envelope)
  },
  expiry(state, key: string): void {
    keyspaceOf(this, state).delete(key)
  },
  disconnected(state): void {
    state.sessions = state.sessions.filter(({ caller }) => caller !== this.caller)
  },
  restarted(state): void {
    state.sessions = []
    state.scripts.clear()
    restartLifetimes(this, state, (key) => keyspaceOf(this, state).delete(key))
  },
} satisfies ServiceMethods<State>
