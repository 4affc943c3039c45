/**
 * Installs handlers and services in the engines. Whoever offers `fromAsync` imports this file, which cannot wait for a
 * check: the API is synchronous, and a replay needs the built-ins as they are before any patch.
 */
import './replay/runtime.js'
import { type AsyncTraits, asyncTraitsOf } from '../../../protocols/model/roles/asyncRoles.js'
import { getOrMake } from '../../common/util/collections.js'
import { installHooks } from '../../engine/code/hooks.js'
import type { NodeKind } from '../../engine/code/nodeKind.js'
import { handlerAudit, simulatedHandlers, untestedByDeclaration } from './audit.js'
import { writesIn } from './ran/writes.js'
import { serialOrders } from './serial/report.js'
import { narrator } from './traces/awaits.js'

function describe(traits: AsyncTraits): NodeKind {
  const { handler, service, store, internalKeys } = traits
  // The client of a driver leads to a whole database, but to no code of the user.
  const services = Object.values(handler?.services ?? {}).filter(({ modules }) => !modules)
  return {
    isGenerated: true,
    isReadyMade: store !== undefined,
    isReplayed: handler !== undefined,
    hidden: internalKeys && { keys: internalKeys },
    methods: service?.methods,
    expiryEvent: store?.hasLifetimes && 'expiry',
    source: traits,
    userCode: handler ? [{ ...handler, services }] : store && [],
    // The methods of a service do not see the request.
    eventReaders: handler?.functions ?? [],
    isOpaque: service?.modules !== undefined,
    isFault: store?.isFault,
    untested: untestedByDeclaration,
    isWrittenOnError: (protocol, key) => writesIn(protocol).isWrittenOnError(key),
  }
}

const kinds = new WeakMap<AsyncTraits, NodeKind>()

installHooks({
  kindOf(machine) {
    const traits = asyncTraitsOf(machine)
    return traits && getOrMake(kinds, traits, () => describe(traits))
  },
  narratorOf: (model) => (model.nodes.some(({ kind }) => kind.isGenerated) ? narrator : undefined),
  baseline: serialOrders,
  auditOf: handlerAudit,
  runAudit: simulatedHandlers,
})
