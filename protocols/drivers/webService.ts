/** A service that `fetch` reaches. */
import { type Service, type ServiceCall, type ServiceOptions, service } from '../library/async/service.js'
import { ProtocolError } from '../model/refusal.js'
import { asyncTraitsOf } from '../model/roles/asyncRoles.js'
import type { Callee } from '../model/roles/asyncRuntime.js'
import { currentRun, refuse } from './driver.js'

/** What a route of a {@link webService} gets. */
export interface WebRequest {
  /** The parts of the path that the route has named, as in `/users/:id`. */
  readonly params: Readonly<Record<string, string>>
  readonly query: Readonly<Record<string, string>>
  /** By their names in lower case. */
  readonly headers: Readonly<Record<string, string>>
  /** JSON and forms are parsed. Anything else is text. */
  // biome-ignore lint/suspicious/noExplicitAny: as with `Response.json()`, the reader knows its shape.
  readonly body: any
}

/** What a route of a {@link webService} returns. */
export interface WebReply {
  /** Default: 200. */
  readonly status?: number
  readonly headers?: Readonly<Record<string, string>>
  /** A string is sent as text, and anything else as JSON. */
  readonly body?: unknown
}

/** The methods of a {@link webService}, under names such as `'POST /charges/:id'`. */
export type Routes<State> = {
  // biome-ignore lint/suspicious/noConfusingVoidType: a route need not return anything.
  readonly [route: `${string} /${string}`]: (this: ServiceCall, state: State, request: WebRequest) => WebReply | void
}

/** The base URL of each web service, without a slash at its end. */
const bases = new WeakMap<Callee, string>()

/**
 * Makes a service that answers `fetch` in the handlers that name it. Each request is one atomic step of the first route
 * that matches. A request without a route ends the check.
 *
 * @param url what the URLs of its requests begin with
 * @example webService('https://pay.example', { charges: 0 }, { 'POST /charges': (state) => ({ body: ++state.charges }) })
 */
export function webService<State extends object>(
  url: string,
  initial: State,
  routes: Routes<State>,
  options: Pick<ServiceOptions<never, never>, 'ignore'> = {},
): Service<State, Routes<State>> {
  if (!/^https?:\/\/[^?#]+$/.test(url) || !URL.canParse(url))
    throw new ProtocolError("webService(): it takes a URL first, as in webService('https://pay.example', {}, { ... }).")
  const wrong = Object.keys(routes ?? {}).find((route) => !/^[A-Z]+ \/[^\s?*]*$/.test(route))
  if (wrong) throw new ProtocolError(`webService(): "${wrong}" is no route. Write it like 'GET /users/:id'.`)
  const machine = service(initial, routes as never, options)
  const callee = Object.assign(asyncTraitsOf(machine)!.service!, { fetch: modelledFetch })
  bases.set(callee, new URL(url).href.replace(/\/$/, ''))
  return machine as never
}

async function modelledFetch(input: string | URL | Request, init?: RequestInit): Promise<Response> {
  const { handler, clients } = currentRun('fetch()')
  const request = new Request(input, init)
  const url = new URL(request.url)
  const address = url.origin + url.pathname
  for (const [name, callee] of Object.entries(handler.services)) {
    const base = bases.get(callee)
    if (base === undefined || !`${address}/`.startsWith(`${base}/`)) continue
    for (const route of callee.methods) {
      const params = match(route, `${request.method} ${address.slice(base.length) || '/'}`)
      if (!params) continue
      const headers = Object.fromEntries(request.headers)
      const body = request.body ? parsed(await request.text(), headers['content-type']) : undefined
      const call = () =>
        Object(clients[name])[route]({ params, query: Object.fromEntries(url.searchParams), headers, body })
      return responseOf(await answerOf(call, init?.signal ?? request.signal))
    }
  }
  refuse(
    `it fetches ${request.method} ${address}, for which none of its services has a route. Add one to a webService().`,
    { kind: 'addRoute', origin: url.origin, route: `${request.method} ${url.pathname}` },
  )
}

function match(route: string, wanted: string): Record<string, string> | undefined {
  const [names, parts] = [route.split('/'), wanted.split('/')]
  const fits = (name: string, at: number): boolean => (name.startsWith(':') ? parts[at] !== '' : name === parts[at])
  if (names.length !== parts.length || !names.every(fits)) return undefined
  return Object.fromEntries(
    names.flatMap((name, at) => (name.startsWith(':') ? [[name.slice(1), decodeURIComponent(parts[at])]] : [])),
  )
}

function parsed(text: string, type = ''): unknown {
  if (/\bjson\b/.test(type) && text !== '') return JSON.parse(text)
  return type.includes('x-www-form-urlencoded') ? Object.fromEntries(new URLSearchParams(text)) : text
}

/** An aborted request may still take effect. */
function answerOf(call: () => Promise<WebReply | undefined>, signal: AbortSignal): Promise<WebReply | undefined> {
  signal.throwIfAborted()
  return new Promise((resolve, reject) => {
    signal.addEventListener('abort', () => reject(signal.reason), { once: true })
    call().then(resolve, (cause) => reject(new FetchFailure('fetch failed', { cause })))
  })
}

/** A `TypeError`, as in Node.js. Under that name it would count as a mistake in the code if it left the handler. */
class FetchFailure extends TypeError {
  override readonly name = 'FetchError'
}

function responseOf(reply: WebReply | undefined = {}): Response {
  if (Object(reply) !== reply || Object.keys(reply).some((key) => !['status', 'headers', 'body'].includes(key)))
    refuse('a route has returned something other than { status, headers, body }. Put its data under `body`.')
  const { body, ...init } = reply
  return body === undefined || typeof body === 'string' ? new Response(body, init) : Response.json(body, init)
}
