/** What a refusal asks for, as data, so that the trial of a starter notebook does not depend on its wording. */
import { withCauses } from '../../server/common/wire/errors.js'

export type Cure =
  /** The role needs the option `parent`. */
  | { readonly kind: 'parent' }
  /** `within` must admit the initial state. */
  | { readonly kind: 'admitStart' }
  /** The action needs an entry in `effects`. `might`: what else it may do, in words. */
  | { readonly kind: 'ignoreEffect'; readonly action: string; readonly might: string; readonly sends: boolean }
  | { readonly kind: 'ignoreReader'; readonly action: string }
  /** One of these actions cannot run in a check. The likeliest comes first. `why`: what it does, in words. */
  | { readonly kind: 'skipAction'; readonly suspects: readonly string[]; readonly why: string }
  /** A guard cannot run in a check, so no action is to blame. */
  | { readonly kind: 'replaceGuard' }

const cures = new WeakMap<Error, Cure>()

export function withCure<E extends Error>(error: E, cure: Cure | undefined): E {
  if (cure) cures.set(error, cure)
  return error
}

/** The cure of an error, or of what caused it. */
export const cureOf = (error: unknown): Cure | undefined =>
  withCauses(error)
    .map((each) => cures.get(each))
    .find(Boolean)
