/** The version of the XState that this program imports. */
import manifest from 'xstate/package.json' with { type: 'json' }
import { isSupported, unsupported } from '../../protocols/model/validation/xstateVersions.js'

export const xstateVersion: string = manifest.version

// A Node program brings its own XState. With another version, the next module would fail without saying why.
if (!isSupported(xstateVersion)) throw new Error(unsupported('This program', xstateVersion))
