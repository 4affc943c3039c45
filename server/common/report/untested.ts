/** What a `holds` has not tested. `caveats.ts` words it. Plain JSON. */

import type { HandlerUntested } from './caveats/handlers.js'
import type { MachineUntested } from './caveats/machines.js'
import type { ModelUntested } from './caveats/model.js'
import type { PropertyUntested } from './caveats/properties.js'
import type { RetiredUntested } from './caveats/retired.js'

/** A reason why a verdict says less than it seems to. The `warnings` of the report say what to do. */
export type Untested = ModelUntested | MachineUntested | HandlerUntested | PropertyUntested | RetiredUntested

/** A phrase, and the texts that stand for its `{0}`. */
export type Note = readonly [phrase: string, ...texts: string[]]
