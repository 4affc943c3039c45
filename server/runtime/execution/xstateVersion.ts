/** The version of the XState that this program imports. */
import manifest from 'xstate/package.json' with { type: 'json' }
import { isSupported, unsupported } from '../../../protocols/model/validation/xstateVersions.js'

export const xstateVersion: string = manifest.version

// A Node program supplies its own XState. Fail early, or an unsupported version would cause an obscure error later.
if (!isSupported(xstateVersion)) throw new Error(unsupported('This program', xstateVersion))
