/** Keeps a handler, or the methods of a service, from reaching real clients and from changing anything outside its node. */
import { executionAsyncId } from 'node:async_hooks'
import { withCleanup } from '../../../../protocols/model/cleanups.js'
import type { UserCode } from '../../../../protocols/model/roles/asyncRuntime.js'
import type { AnyFunction } from '../../code/functions.js'
import { standInsByPackage } from '../../code/graph/clientPackages.js'
import { Closures } from '../../code/graph/closures.js'
import { CodeGraph } from '../../code/graph/graph.js'
import { pointingTo } from '../../code/graph/summary.js'
import { OutsideState } from '../../confinement/outside/outsideState.js'
import { ClientSearch, realClientError } from '../../confinement/outside/realClients.js'
import { ImpureError } from '../../confinement/values/purity.js'
import { missingGlobalsOf } from './missingGlobals.js'
import { nativeImportsOf } from './nativeImports.js'
import { findSender } from './senders.js'

/** What to do about a client of this package. */
function cureFor(from = ''): string {
  const maker = standInsByPackage.get(from)
  const name = maker === 'redis' ? 'cache' : 'db'
  const load = `await withDrivers({ ${name} }, () => import('./your-file.js'))`
  if (!maker)
    return (
      'Model that system with service() or a ready-made store, and pass its client to this code. For logs or ' +
      'analytics, pass an object whose methods do nothing. If the code imports the real one, replace that module ' +
      "above the import: replaceModule('./client.js', { default: clientOf(db) }). " +
      (standInsByPackage.has(from) ? `There is no stand-in for ${from}.` : `For PostgreSQL or Redis, write ${load}.`)
    )
  return (
    `Load your code with a stand-in: ${load}, where ${name} is made with ${maker}() of 'protocol-notebook/drivers'. ` +
    (from === '@prisma/client' ? 'Generate the client with Prisma 7. ' : '') +
    'If you have done so, remove each other import of that code, and restart the kernel.'
  )
}

export class WatchedCode {
  readonly state: OutsideState
  /** Using one throws a `ReferenceError`, which the code may catch. */
  readonly missingGlobals: string[]
  /** The callback of the event loop in which the latest step ran. */
  #task = executionAsyncId()

  /** @throws ImpureError if the code can reach a real client */
  constructor(readonly code: UserCode) {
    this.missingGlobals = missingGlobalsOf(this.#refuseClients(code.ignore))
    this.state = new OutsideState({ ignore: code.ignore }).add(code.functions)
  }

  /** @throws ImpureError if something outside has changed */
  run<T>(work: () => T): T {
    // What other code has changed in the meantime must not be taken back.
    if (this.#task !== executionAsyncId()) this.#refuseChanges(false)
    this.#task = executionAsyncId()
    return withCleanup(work, () => this.#refuseChanges(true))
  }

  /** @returns the functions that the code can reach */
  #refuseClients(ignore: readonly string[], graph?: CodeGraph): AnyFunction[] {
    const search = new ClientSearch({ ignore }, graph)
    let found = search.find(this.code.functions)
    // The list grows while the imported modules are searched.
    for (const user of search.functions)
      for (const { exports, origin } of found ? [] : nativeImportsOf(user)) found ??= search.find(exports, { origin })
    found ??= findSender([...search.functions], this.code.ignore)
    if (found) throw realClientError(found, cureFor(found.from))
    return [...search.functions]
  }

  #refuseChanges(areOwn: boolean): void {
    const [origin] = this.state.changes()
    if (!origin) return
    if (areOwn) this.state.undo()
    const { variable, user } = origin
    // `ignore` is no advice for something that sends its contents on. The variables are read again, as they are now.
    this.#refuseClients([variable], new CodeGraph(new Closures()))
    throw pointingTo(
      origin,
      new ImpureError(
        `it changes "${variable}"${user?.name ? ` (used in ${user.name})` : ''}, which outlives the call, so a check ` +
          'cannot follow it. Keep it in the state of a service, or create it inside the handler. If it never affects ' +
          `what the code does, and nothing sends it anywhere, add the option ignore: ['${variable}'].`,
      ),
    )
  }
}
