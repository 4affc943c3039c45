/** Random async functions, as source text. Each result flows into `x`, and `x` into each call, so any other order shows. */
import { Random } from '../../../../server/engine/search/index.js'

export type RandomFunction = (db: { ask(x: number): Promise<number> }, timers: object) => Promise<number>

/** Limits the calls and sleeps of a function, because every order of their results is tried. */
const maxAwaits = 4

export function drawSource(seed: number): string {
  const random = new Random(seed)
  const pick = (...options: (() => string)[]): string => options[random.below(options.length)]()
  const split = (size: number, draw: (size: number) => string): string[] => {
    const first = 1 + random.below(size - 1)
    return [draw(first), draw(size - first)]
  }
  const promise = (size: number): string => {
    const helper = () => `(async () => { ${statement(size)}; return x })()`
    const call = () => 'db.ask(x)'
    if (size === 1)
      return pick(
        call,
        call,
        () => 'db.ask(x).then(mix, mix)',
        () => `sleep(${1 + random.below(9)})`,
        helper,
      )
    const combine = (how: string) => () => `Promise.${how}([${split(size, promise)}])`
    const chain = (how: string) => () => `${split(size, promise).join(`.${how}(() => `)})`
    const timeout = () => `timeout(${promise(size - 1)})`
    return pick(
      ...['all', 'race', 'allSettled', 'any'].map(combine),
      ...['then', 'catch', 'finally'].map(chain),
      timeout,
      helper,
    )
  }
  const statement = (size: number): string => {
    const wait = () => `mix(await ${promise(size)})`
    const simple = [
      wait,
      wait,
      () => `${promise(size)}.then(mix, mix); await null; mix(1)`,
      () => `if (mix(await ${promise(size)}) % 3 === 0) ${random.below(2) ? 'return' : 'throw'} x`,
      () => `queueMicrotask(() => mix(2)); process.nextTick(mix, 3); ${wait()}`,
    ]
    if (size === 1) return pick(...simple)
    return pick(
      ...simple,
      () => split(size, statement).join('; '),
      () => `try { ${split(size, statement).join(' } finally { ')} }`,
      () => `try { ${split(size, statement).join(' } catch (error) { mix(error); ')} }`,
      () => `for (let i = 0; i < 2; i++) { ${statement(size >> 1)} }`,
      () => `for (let i = 0; i < 2; i++) try { ${statement(size >> 1)}; break } catch {}`,
      () =>
        `for await (const item of (async function* () { yield ${split(size, promise).join('; yield ')} })()) mix(item)`,
    )
  }
  return `let x = ${random.below(100)}; ${statement(2 + random.below(maxAwaits - 1))}; return x`
}

export const compile = (source: string): RandomFunction =>
  new Function(`return async (db, { setTimeout, clearTimeout }) => {
    const mix = (value) => (x = [...JSON.stringify([value])].reduce((sum, c) => (sum * 31 + c.charCodeAt(0)) % 9973, x))
    const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms, ms))
    const timeout = (promise) => new Promise((resolve, reject) => {
      const timer = setTimeout(() => reject(x), 10)
      promise.then(resolve, reject).finally(() => clearTimeout(timer))
    })
    ${source}
  }`)()
