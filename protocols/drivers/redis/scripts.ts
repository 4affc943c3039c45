/** Runs scripts in lua-redis-wasm, which is the Lua 5.1 of Redis with its libraries, in WebAssembly. */

import { createHash } from 'node:crypto'
import { type LuaEngine, load, type ReplyValue } from 'lua-redis-wasm'
import { refuse } from '../driver.js'
import { sharedEngine } from '../sharedEngine.js'
import { type Command, dataCommands, refuseCommand } from './commands.js'
import { bytesOf, isError, type Reply, textOf } from './values.js'

export const shaOf = (script: string): string => createHash('sha1').update(bytesOf(script)).digest('hex')

/** Redis passes a number to a command with 17 digits, and the engine with 14. One line, so that errors keep theirs. */
const prologue = `
  local redis = (function(engine)
    local function exact(call)
      return function(...)
        local args, count = { ... }, select('#', ...)
        for at = 1, count do
          if type(args[at]) == 'number' then args[at] = string.format('%.17g', args[at]) end
        end
        return call(unpack(args, 1, count))
      end
    end
    local own = { call = exact(engine.call), pcall = exact(engine.pcall) }
    function own.replicate_commands() return true end
    return setmetatable(own, { __index = function(_, name) return engine[name] or engine.call('redis.' .. name) end })
  end)(redis);
`.replace(/\s+/g, ' ')

/** All explored runs share one interpreter, in which these would keep state. */
const stateful = /\bmath\.random|\bredis\.setresp|\bcjson\.(en|de)code_\w+/

const guarded = sharedEngine('Lua')
let engine: LuaEngine | undefined
let loading: Promise<void> | undefined
let callOfScript: (args: Buffer[]) => ReplyValue

export function loadLua(): Promise<void> {
  const call = (args: Buffer[]): ReplyValue => callOfScript(args)
  loading ??= load({ profile: 'redis-7.0' }).then((module) => {
    engine = module.create({ redisCall: call, redisPcall: call, log() {} })
  })
  return loading
}

/** @param args the number of keys, the keys, and the other arguments */
export function runScript(script: string, [count, ...args]: Command, run: (command: Command) => Reply): Reply {
  if (Number(count) > args.length) return { error: "ERR Number of keys can't be greater than number of args" }
  const [used] = stateful.exec(script) ?? []
  if (used)
    refuse(`redis() does not model ${used} in a script. Do that in the handler, and pass the result.`, {
      kind: 'replaceCommand',
    })
  // The engine would turn an exception into an error of Lua, which the script may catch.
  const thrown: unknown[] = []
  callOfScript = (words) => {
    try {
      const [name = '', ...rest] = words.map(textOf)
      if (!dataCommands.has(name.toUpperCase())) refuseCommand(`"${name}" in a script`)
      return toLua(run([name.toUpperCase(), ...rest]))
    } catch (error) {
      thrown.push(error)
      throw error
    }
  }
  const bytes = args.map(bytesOf)
  const keys = bytes.splice(0, Number(count))
  const result = guarded(() => (engine as LuaEngine).evalWithArgs(bytesOf(prologue + script), keys, bytes))
  if (thrown.length > 0) throw thrown[0]
  return fromLua(result, script)
}

function toLua(reply: Reply): ReplyValue {
  if (typeof reply === 'string') return bytesOf(reply)
  if (reply === null || typeof reply !== 'object') return reply
  if (Array.isArray(reply)) return reply.map(toLua)
  if (!isError(reply)) return { ok: bytesOf(reply.ok) }
  const [code, ...words] = reply.error.split(' ')
  return { code: bytesOf(code), err: bytesOf(words.join(' ')) }
}

function fromLua(value: ReplyValue, script: string): Reply {
  // A number above 64 bits becomes the greatest integer in WebAssembly, and the least on x86.
  if (value === 2n ** 63n - 1n) return -(2n ** 63n)
  if (typeof value === 'boolean') return value ? 1 : null
  if (value === null || typeof value !== 'object') return value
  if (Buffer.isBuffer(value)) return textOf(value)
  if (Array.isArray(value)) return value.map((item) => fromLua(item, script))
  if ('ok' in value) return { ok: textOf(value.ok) }
  if (!('err' in value))
    return refuse('a script returns a type of RESP3, which redis() does not model. Return a list.', {
      kind: 'replaceCommand',
    })
  const { code, err, meta } = value
  const message = [code, err].filter(Boolean).join(' ')
  if (!meta) return { error: message }
  if (meta.kind === 'global-read') refuse(`line ${meta.line} of a script reads "${meta.name}", which is not defined.`)
  if (/fuel limit/.test(message)) refuse('a script does not end. Limit the rounds of its loops.')
  const reason = meta.kind ? 'ERR Lua redis lib command arguments must be strings or integers' : message
  return { error: `${reason} script: ${shaOf(script)}` }
}
