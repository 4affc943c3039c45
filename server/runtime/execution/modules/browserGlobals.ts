/**
 * Gives the files of a project the globals of a blank page. They are not real globals, because packages would then take
 * Node.js for a browser.
 */

import { Console } from 'node:console'
import { availableParallelism } from 'node:os'
import { clockOfNode } from '../../../../protocols/model/index.js'
import { noteOpaque } from '../../../common/util/instances.js'
import { globalScopes, isInspecting, placeholders } from '../../../engine/checker/index.js'
import { browserStorages, isProvided } from '../../../engine/confinement/index.js'
import { createPlaceholder } from './placeholder.js'

const explain = (path: string): string =>
  `${path} is used, but only a browser knows it. Replace what uses it with machine.provide({ ... }), or write ` +
  `Object.assign(globalThis, { ${/^(?:new )?(?:window\.)?(\w*)/.exec(path)?.[1]}: ... }) above the import.`

/** An object of the browser. Members that are not listed are placeholders, and steps cannot change it. */
function createPart(path: string, members: object): object {
  const others = createPlaceholder(path, explain)
  const isGlobal = (key: string | symbol) => path === 'window' && (isProvided(String(key)) || !(key in members))
  const part = new Proxy(members, {
    get(_, key) {
      if (isGlobal(key) && key in globalThis) return Reflect.get(globalThis, key)
      return Reflect.get(key in members || typeof key === 'symbol' ? members : others, key)
    },
    set: (_, key, value) => clockOfNode in globalThis || Reflect.set(members, key, value),
  })
  placeholders.add(part)
  noteOpaque(part, path)
  return part
}

const ignoring = (names: string): object => Object.fromEntries(names.split(' ').map((name) => [name, () => {}]))

const events = ignoring('addEventListener removeEventListener dispatchEvent')

const createElement = (path: string): object =>
  createPart(path, {
    ...events,
    ...ignoring('setAttribute removeAttribute'),
    classList: createPart(`${path}.classList`, ignoring('add remove toggle')),
    dataset: createPart(`${path}.dataset`, {}),
    style: createPart(`${path}.style`, ignoring('setProperty removeProperty')),
  })

const createAudio = (): object =>
  createPart('Audio', { ...events, ...ignoring('load pause'), play: () => Promise.resolve() })

/** Steps cannot change it, so one serves them all, and a context can hold it. */
const audioOfSteps = createAudio()

function Audio(): object {
  return clockOfNode in globalThis ? audioOfSteps : createAudio()
}

const href = 'https://localhost/'
const location = createPart('location', {
  href,
  origin: 'https://localhost',
  protocol: 'https:',
  host: 'localhost',
  hostname: 'localhost',
  port: '',
  pathname: '/',
  search: '',
  hash: '',
  toString: () => href,
  ...ignoring('assign replace reload'),
})

const unknownGlobals = `AudioContext DOMParser FileReader HTMLElement Image IntersectionObserver MutationObserver
  Notification ResizeObserver Worker XMLHttpRequest chrome customElements indexedDB requestAnimationFrame
  EventSource MediaRecorder RTCPeerConnection SpeechSynthesisUtterance confirm prompt speechSynthesis`.split(/\s+/)

const globals: Record<string, unknown> = {
  ...Object.fromEntries(unknownGlobals.map((name) => [name, createPlaceholder(name, explain)])),
  ...browserStorages,
  ...ignoring('alert cancelAnimationFrame'),
  __DEV__: false,
  Audio,
  location,
  history: createPart('history', { state: null, ...ignoring('pushState replaceState back forward go') }),
  navigator: createPart('navigator', {
    onLine: true,
    language: 'en-US',
    userAgent: '',
    platform: '',
    hardwareConcurrency: availableParallelism(),
  }),
  matchMedia: (media: string) => ({ media, matches: false, ...events }),
  document: createPart('document', {
    ...events,
    location,
    title: '',
    cookie: '',
    referrer: '',
    hidden: false,
    visibilityState: 'visible',
    body: createElement('document.body'),
    documentElement: createElement('document.documentElement'),
  }),
}
globals.window = createPart('window', {
  ...globals,
  ...events,
  ...ignoring('scrollTo'),
  innerWidth: 1024,
  innerHeight: 768,
  devicePixelRatio: 1,
  scrollX: 0,
  scrollY: 0,
})

export const isMissingBrowserGlobal = (name: string): boolean => Object.hasOwn(globals, name) && !isProvided(name)

/**
 * The scope for a `with` statement around the code of a file; `undefined` if it needs none.
 * @param note is called for each use
 */
export function createBrowserScope(needed: readonly string[], note: (name: string) => void): object | undefined {
  const names = needed.filter((name) => name === 'console' || Object.hasOwn(globals, name))
  if (names.length === 0) return undefined
  const scope = Object.create(null)
  for (const name of names) {
    Object.defineProperty(scope, name, {
      get() {
        if (name === 'console') return takeConsole()
        if (isProvided(name)) return Reflect.get(globalThis, name)
        note(name)
        return globals[name]
      },
      set: (value) => clockOfNode in globalThis || Reflect.set(globalThis, name, value),
    })
  }
  globalScopes.add(scope)
  return scope
}

/** A search runs a step many times, and its prints would bury the report. */
const maxPrintsInSteps = 5
let prints = 0

/** A console that does not even format its arguments, which can take longer than the step. */
export const silence: object = Object.fromEntries(Object.keys(Console.prototype).map((name) => [name, () => {}]))

/** Call this before each cell. */
export function resetPrints(): void {
  prints = 0
}

/** The `console` of imported code. Each call counts as a print. */
function takeConsole(): object {
  if (!(clockOfNode in globalThis) || isInspecting() || ++prints <= maxPrintsInSteps) return console
  if (prints === maxPrintsInSteps + 1)
    console.warn('Imported files print more during steps. That is left out; globalThis.console always prints.')
  return silence
}
