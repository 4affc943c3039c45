/** The interactive shell of the `cluster` command: executes the user's commands, and prints what the nodes say. */
import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { type NodeOfRole, nodesOf, type Protocol } from '../../../../protocols/model/index.js'
import { nearest } from '../../../../protocols/model/validation/nearest.js'
import { listed } from '../../../common/util/amounts.js'
import type { JsonValue } from '../../../common/util/json.js'
import { eventText, stateText, valueText } from '../../../common/wording/values.js'
import { jsonText } from '../processes/exactJson.js'
import { Keeper } from '../processes/keeper.js'
import type { Command } from '../processes/launch.js'
import type { Body } from '../processes/lines.js'
import { LocalNetwork, type Presence } from './localNetwork.js'
import { LoopbackServer } from './loopback.js'
import { outside, snapshotAnswer, snapshotRequest } from './messages.js'
import type { EndCode, Prompt } from './terminal.js'

/** Name of the person at the prompt. No node has it, because the names of nodes end in a number. */
const you = 'you'
/** A machine's state is shown once it has been stable for this long. */
const debounceMs = 200
/** Longest time that a command waits for an answer, in milliseconds. */
const answerTimeoutMs = 1000

export class NetworkShell {
  readonly #network: LocalNetwork
  readonly #keeper: Keeper
  readonly #listener: LoopbackServer
  readonly #ids: readonly string[]
  #lastNumber = 0
  /** `msg_id`s of the requests that are still unanswered. */
  readonly #open = new Set<unknown>()
  #hasFailed = false
  /** Responses to the last `state` command, by node. */
  readonly #states = new Map<string, string>()
  /** For each node: last line that its program has printed on stderr. Machines print their state. */
  readonly #said = new Map<string, string>()
  /** For each node: last state that was shown. */
  readonly #shown = new Map<string, string | undefined>()
  readonly #resting = new Map<string, NodeJS.Timeout>()

  constructor(
    readonly protocol: Protocol,
    commandOf: (node: NodeOfRole) => Command,
    readonly replaced: ReadonlyMap<string, Command>,
    readonly prompt: Prompt,
  ) {
    const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-cluster-'))
    this.#ids = nodesOf(protocol).map(({ id }) => id)
    this.#keeper = new Keeper(folder)
    this.#listener = new LoopbackServer(
      ({ src, dest, body }) => {
        if (this.#ids.includes(dest)) this.#network.send(src, dest, body)
        else prompt.say(`${src} sends ${eventText(body)} to ${dest}, which is not a node.`)
      },
      (text) => prompt.say(text),
    )
    this.#network = new LocalNetwork(protocol, {
      commandOf,
      folder,
      keeper: this.#keeper,
      answer: (from, to, body) => this.#answer(from, to, body),
      said: (id, line) => {
        this.#said.set(id, line)
        if (replaced.has(id)) prompt.say(`${id}: ${line}`)
        else this.#showLater(id)
      },
      failed: (id, reason) => {
        this.#hasFailed = true
        this.#isDown(id, reason)
      },
    })
  }

  async run(port: number | undefined, end: (code: EndCode) => void): Promise<void> {
    const { prompt, protocol } = this
    if (port !== undefined) await this.#listener.open(port)
    const first = this.#ids.filter((id) => this.#presenceOf(id) !== 'absent')
    prompt.say(`“${protocol.name}” starts: ${listed(first)}.`)
    await this.#network.start()
    if (port !== undefined) prompt.say(`Clients can connect to 127.0.0.1:${port}.`)
    if (prompt.isTerminal) prompt.say('All nodes are up. Type help to see what you can do, or Ctrl+C to end.')
    let isOver = false
    const take = async (line: string) => {
      if (isOver) return
      try {
        const command = parseShellCommand(line, this.#ids)
        if (command?.type === 'exit') isOver = true
        else if (command) await this.#do(command)
      } catch (error) {
        prompt.say((error as Error).message)
      }
      if (isOver) end(this.#hasFailed ? 2 : 0)
    }
    await prompt.each(take, () => end(130))
    end(this.#hasFailed ? 2 : 0)
  }

  async end(): Promise<void> {
    for (const timer of this.#resting.values()) clearTimeout(timer)
    this.prompt.close()
    this.#listener.close()
    await this.#network.end()
    await this.#keeper.end()
  }

  async #do(command: ShellCommand): Promise<void> {
    switch (command.type) {
      case 'send': {
        const { node, body } = command
        const { role } = this.#network.nodes.find(({ id }) => id === node) as NodeOfRole
        // An event that the protocol declares as an input is sent from `outside`, because inputs have no sender.
        const isInput = this.protocol.inputs[role]?.some(({ event }) => event.type === body.type)
        const request = this.#ask(node, body, isInput ? outside : you)
        // In a script, wait for the reply: the next command follows immediately, and may depend on it.
        if (!this.prompt.isTerminal) await this.#answers([request])
        return
      }
      case 'state':
        await this.#showStates(command.node ? [command.node] : this.#ids)
        return
      case 'kill':
        this.#network.kill(command.node)
        this.#isDown(command.node, `${command.node}: down`)
        return
      case 'start':
        if (this.#presenceOf(command.node) === 'up') this.prompt.say(`${command.node} is up already.`)
        await this.#network.restart(command.node)
        return
      case 'wait':
        await sleep(1000 * command.seconds)
        return
      case 'help':
        this.prompt.say(helpText)
    }
  }

  #isDown(id: string, text: string): void {
    clearTimeout(this.#resting.get(id))
    this.#shown.delete(id)
    this.prompt.say(text)
  }

  /** Shows a machine's state, debounced, because some machines change state many times a second. */
  #showLater(id: string): void {
    clearTimeout(this.#resting.get(id))
    const show = () => {
      const state = this.#said.get(id)
      if (state !== this.#shown.get(id)) this.prompt.say(`${id}: ${state}`)
      this.#shown.set(id, state)
    }
    this.#resting.set(id, setTimeout(show, debounceMs))
  }

  async #showStates(ids: readonly string[]): Promise<void> {
    this.#states.clear()
    const isMachine = (id: string) => this.#presenceOf(id) === 'up' && !this.replaced.has(id)
    await this.#answers(ids.filter(isMachine).map((id) => this.#ask(id, { type: snapshotRequest })))
    for (const id of ids) {
      const presence = this.#presenceOf(id)
      const known = this.#states.get(id) ?? 'does not answer'
      const program = `a program. It last said: ${this.#said.get(id) ?? 'nothing'}`
      this.prompt.say(`${id}: ${presence !== 'up' ? presence : this.replaced.has(id) ? program : known}`)
    }
  }

  #presenceOf(id: string): Presence | undefined {
    return this.#network.nodes.find((node) => node.id === id)?.presence
  }

  /** @returns the `msg_id` of the request */
  #ask(node: string, body: Body, from = you): unknown {
    const request = { msg_id: ++this.#lastNumber, ...body }
    this.#open.add(request.msg_id)
    this.#network.send(from, node, request)
    return request.msg_id
  }

  /** Waits until the requests are answered, or until a timeout, because some never are. */
  async #answers(requests: readonly unknown[]): Promise<void> {
    const isOpen = (request: unknown) => this.#open.has(request)
    for (let time = 0; requests.some(isOpen) && time < answerTimeoutMs; time += 10) await sleep(10)
    for (const request of requests) this.#open.delete(request)
  }

  #answer(from: string, to: string, body: Body): void {
    const { in_reply_to: request, ...event } = body
    this.#open.delete(request)
    if (to !== you && to !== outside) {
      if (!this.#listener.send({ src: from, dest: to, body }))
        this.prompt.say(`${from} sends ${eventText(body)} to ${to}, which is not connected.`)
    } else if (body.type === snapshotAnswer) {
      const state = stateText(body.value)
      this.#states.set(from, `${state ? `${state} ` : ''}${valueText(this.#news(from, body.context as object))}`)
    } else this.prompt.say(`${from} answers ${eventText(event)}`)
  }

  /** A context without the obvious fields: the node's id and its peers. */
  #news(id: string, context: object): object {
    const peers = this.#ids.filter((other) => other !== id && roleIn(other) === roleIn(id))
    const known: { readonly [key: string]: unknown } = { id, peers }
    const isNews = ([key, value]: [string, unknown]) => jsonText([value]) !== jsonText([known[key]])
    return Object.fromEntries(Object.entries(context).filter(isNews))
  }
}

const roleIn = (id: string): string => id.replace(/\d+$/, '')

// Parses the commands typed into the shell of `cluster`.

type ShellCommand =
  | { readonly type: 'send'; readonly node: string; readonly body: Body }
  /** `node`: `undefined` for all nodes. */
  | { readonly type: 'state'; readonly node: string | undefined }
  | { readonly type: 'kill' | 'start'; readonly node: string }
  | { readonly type: 'wait'; readonly seconds: number }
  | { readonly type: 'help' | 'exit' }

const helpText = `NODE EVENT [FIELD=VALUE...]   send an event, as in: server1 write key=a value=1
NODE {"type": "EVENT", ...}   the same, as JSON
state [NODE]                  show the state of a node, or of all nodes
kill NODE                     kill the program of a node
start NODE                    start it again; it finds its durable keys
wait SECONDS                  do nothing for some time
exit                          end all programs`

const words = ['state', 'kill', 'start', 'wait', 'help', 'exit']

/**
 * @param ids names of all nodes
 * @returns `undefined` for an empty line
 * @throws Error whose message says what to do
 */
export function parseShellCommand(line: string, ids: readonly string[]): ShellCommand | undefined {
  const [, word = '', rest = ''] = /^\s*(\S*)\s*(.*?)\s*$/.exec(line) ?? []
  const nodeIn = (name: string): string => {
    if (ids.includes(name)) return name
    throw new Error(
      name ? `There is no node "${name}". There are ${listed(ids)}.` : `${word} needs the name of a node.`,
    )
  }
  switch (word) {
    case '':
      return undefined
    case 'help':
    case 'exit':
      return { type: word }
    case 'state':
      return { type: word, node: rest ? nodeIn(rest) : undefined }
    case 'kill':
    case 'start':
      return { type: word, node: nodeIn(rest) }
    case 'wait': {
      const seconds = Number(rest)
      if (rest && seconds >= 0 && seconds < 1e6) return { type: word, seconds }
      throw new Error(`wait takes a number of seconds, not "${rest}".`)
    }
  }
  if (ids.includes(word)) return { type: 'send', node: word, body: bodyIn(rest, word) }
  const meant = nearest(word, [...words, ...ids])
  throw new Error(`There is no command and no node "${word}".${meant ? ` Did you mean ${meant}?` : ''} Type help.`)
}

function bodyIn(text: string, node: string): Body {
  if (text.startsWith('{')) {
    const body = valueIn(text) as Partial<Body> | string
    if (typeof body === 'object' && typeof body.type === 'string') return body as Body
    throw new Error(`This is not an event: ${text}. Write it as in {"type": "write", "key": "a", "value": 1}.`)
  }
  // A value ends at a space, unless it is JSON with quotes or brackets.
  const [type = '', ...fields] = text.match(/(?:"(?:\\.|[^"])*"|\{.*?\}(?=\s|$)|\[.*?\](?=\s|$)|[^\s"])+/g) ?? []
  if (!type || type.includes('=')) throw new Error(`Name an event for ${node}, as in: ${node} write key=a value=1`)
  const wrong = fields.find((field) => !/^[^=]+=/.test(field))
  if (wrong !== undefined)
    throw new Error(`"${wrong}" is not a field. Write fields as in: ${node} ${type} key=a value=1`)
  const pairs = fields.map((field) => {
    const end = field.indexOf('=')
    return [field.slice(0, end), valueIn(field.slice(end + 1))] as const
  })
  return { ...Object.fromEntries(pairs), type }
}

/** Parses a text as JSON; returns the text itself if that fails. */
function valueIn(text: string): JsonValue {
  try {
    return JSON.parse(text)
  } catch {
    return text
  }
}
