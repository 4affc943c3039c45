/** `drive`: real programs as nodes of a protocol. The `cluster` command starts programs in the same way. */

export { plainBody } from './bodies.js'
export { drive } from './drive.js'
export type { DriveOptions } from './options.js'
export { jsonText, parseJson } from './processes/exactJson.js'
export { Keeper } from './processes/keeper.js'
export type { Command } from './processes/launch.js'
export { type Body, readLines } from './processes/lines.js'
export { Program } from './processes/program.js'
