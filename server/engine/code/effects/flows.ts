/** Data flow through JavaScript's built-in functions and methods. */
import { traitsOf } from '../../../common/util/globals.js'
import { mutators } from '../syntax.js'
import { iterators, pickers } from './builtins.js'
import { anyKey, argumentsOf, type Call, listOf, made, nothing, type Things, union } from './things.js'
import type { Meaning } from './walker.js'

/** Models a call to a built-in method of an array, Set, Map or string, and returns its possible results. */
export function throughMethod(meaning: Meaning, key: string, call: Call): Things {
  const { self, args, from, text } = call
  const itemsOf = (things: Things) => meaning.member(things, anyKey, from)
  const given = argumentsOf(call)
  // A statement such as `list.push(item)` reads nothing.
  const items = mutators.has(key) && !call.isUsed && !iterators.has(key) ? nothing : itemsOf(self)
  if (mutators.has(key)) meaning.write(self, anyKey, given, from, text.replace(/\.\w+$/, ''))
  if (key === 'getOrInsert') return union(items, args[1] ?? nothing)
  if (key === 'getOrInsertComputed') {
    const made = meaning.call(args[1] ?? nothing, { self: nothing, args: args.slice(0, 1), isUsed: true, from, text })
    meaning.write(self, anyKey, made, from, text.replace(/\.\w+$/, ''))
    return union(items, made)
  }
  if (iterators.has(key)) {
    const isReducing = key.startsWith('reduce')
    const first = isReducing ? (args[1] ?? items) : items
    const callback = args[key.startsWith('replace') ? 1 : 0] ?? nothing
    const isUsed = key !== 'forEach' && (call.isUsed || !/map/i.test(key))
    const second = isReducing || /sort/i.test(key) ? items : nothing
    const results = meaning.call(callback, { self: nothing, args: [first, second], isUsed, from, text })
    if (isReducing) return union(first, results)
    if (key === 'map') return listOf(results)
    if (key === 'flatMap') return listOf(results, itemsOf(results))
  }
  if (pickers.has(key)) return items
  if (key === 'entries') return listOf(listOf(items))
  if (key === 'flat') return listOf(items, itemsOf(items))
  if (/^(concat|with|toSpliced|union)$/.test(key)) return listOf(items, given, itemsOf(given))
  if (/^(sort|reverse|fill|add|set|valueOf)$/.test(key)) return self
  return /^(filter|slice|splice|values|next|to(Sorted|Reversed|Array)|intersection|difference)$/.test(key)
    ? listOf(items)
    : nothing
}

/** Models a call to a global or static built-in, such as `Object.values`, and returns its possible results. */
export function throughFunction(meaning: Meaning, name: string, call: Call): Things {
  const { args, from, text } = call
  const [first = nothing, second = nothing, third = nothing] = args
  const itemsOf = (things: Things) => meaning.member(things, anyKey, from)
  if (traitsOf(name).conduct === 'writes') {
    meaning.write(first, anyKey, name === 'Reflect.set' ? third : itemsOf(union(...args.slice(1))), from, 'an object')
    return first
  }
  switch (name) {
    case 'Reflect.apply':
      return meaning.call(first, { ...call, self: second, args: [], rest: itemsOf(third) })
    case 'Reflect.construct':
      return meaning.call(first, { ...call, isNew: true, args: [], rest: itemsOf(second) })
    case 'Array.from':
    case 'Object.groupBy':
    case 'Map.groupBy': {
      const results = meaning.call(second, { self: nothing, args: [itemsOf(first)], isUsed: true, from, text })
      return name === 'Array.from' ? listOf(itemsOf(first), results) : listOf(listOf(itemsOf(first)))
    }
    case 'Object':
    case 'Object.freeze':
    case 'Object.seal':
    case 'Proxy':
      return first
    case 'Object.create':
      return [made([], first)]
    case 'Reflect.get':
      return itemsOf(first)
    case 'Object.keys':
    case 'Object.hasOwn':
      itemsOf(first)
      return nothing
    case 'Object.values':
    case 'Set':
      return listOf(itemsOf(first))
    case 'Object.entries':
      return listOf(listOf(itemsOf(first)))
    case 'Object.fromEntries':
    case 'Map':
    case 'WeakMap':
      return listOf(itemsOf(first), itemsOf(itemsOf(first)))
    case 'Array':
    case 'Array.of':
    case 'WeakRef':
      return listOf(argumentsOf(call))
    default:
      return call.isNew ? [made()] : nothing
  }
}
