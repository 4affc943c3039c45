/** A check that runs by itself shows only its verdicts and reasons. The protocol carries that into every search. */
import type { Protocol } from '../../../protocols/model/index.js'

type Marked = Protocol & { readonly isUnexplained?: true }

/** Its counterexamples are neither minimised nor explained. */
export const unexplained = (protocol: Protocol): Marked => ({ ...protocol, isUnexplained: true })

export const isUnexplained = (protocol: Marked): boolean => protocol.isUnexplained === true
