/** Tools that a user's pipeline does not need. Each folder here is a package that is installed at its first use. */
import path from 'node:path'
import { installed, modules } from '../install.mjs'

export const tools = {
  development: modules(path.join(import.meta.dirname, 'development'), 'the development tools', 150),
  packaging: modules(path.join(import.meta.dirname, 'packaging'), 'the packaging tools', 125),
}

/**
 * @param {'development' | 'packaging'} group
 * @param {string} file path inside the group's node_modules
 * @returns {string} the absolute path, once the group is installed
 */
export const toolFile = (group, file) => path.join(installed(tools[group]), file)
