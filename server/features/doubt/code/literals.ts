/** Finds where a part of a configuration is written. Names and objects, unlike functions, do not know their positions. */
import { sourceOfScript } from '../../../engine/code/inspector.js'
import { after, authorsCode, parseScript, type ScriptPosition } from '../../../engine/code/scripts.js'
import { type AnyNode, childrenOf } from '../../../engine/code/syntax.js'
import { type Place, placeAt } from './graph.js'

/** A value in an object or array literal. `path` has the keys, indices and variable names around it. */
interface Written {
  readonly path: readonly string[]
  readonly text: string
  readonly position: () => ScriptPosition
}

export class Literals {
  readonly #byScript = new Map<string, readonly Written[]>()

  /**
   * The value whose path has the longest ending in common with `path`; `undefined` if there is no single one.
   * @param near positions in the scripts to search first
   * @param fits can this be the text of the value?
   */
  find(
    near: readonly ScriptPosition[],
    path: readonly string[],
    fits: (text: string) => boolean,
  ): { place: Place; text: string } | undefined {
    const scripts = new Map(near.map((each) => [each.script, each]))
    // An index and `actions` alone fit too many values.
    let best = this.#bestIn([...scripts.values()], path, fits, /^\d+$/.test(path.at(-1)!) ? 3 : 2)
    if (best.length === 0) {
      // No function leads to a machine that has none of its own. Far from any, the whole path has to match.
      const all = [...authorsCode.keys()].map((url) => ({ script: url, url, line: 0, column: 0 }))
      best = this.#bestIn(all, path, fits, path.length)
    }
    return best.length === 1 ? { place: placeAt(best[0].position()), text: best[0].text } : undefined
  }

  #bestIn(
    scripts: readonly ScriptPosition[],
    path: readonly string[],
    fits: (text: string) => boolean,
    minCommonKeys: number,
  ): Written[] {
    let most = minCommonKeys
    let best: Written[] = []
    for (const each of scripts.flatMap((script) => this.#in(script))) {
      let common = 0
      while (common < path.length && path.at(-1 - common) === each.path.at(-1 - common)) common++
      if (common < most || !fits(each.text)) continue
      best = common > most ? [each] : [...best, each]
      most = common
    }
    return best
  }

  #in({ script, url }: ScriptPosition): readonly Written[] {
    const known = this.#byScript.get(script)
    if (known) return known
    const source = authorsCode.get(url) ?? sourceOfScript(script) ?? ''
    const found: Written[] = []
    const add = (node: AnyNode, path: readonly string[]) => {
      const position = () => after({ script, url, line: 0, column: 0 }, source.slice(0, node.start))
      found.push({ path, text: source.slice(node.start, node.end), position })
      visit(node, path)
    }
    const visit = (node: AnyNode, path: readonly string[]): void => {
      if (node.type === 'Property') add(node.value, [...path, keyOf(node.key)])
      else if (node.type === 'VariableDeclarator' && node.init) visit(node.init, [keyOf(node.id)])
      else if (node.type === 'AssignmentExpression') visit(node.right, [keyOf(node.left)])
      else if (node.type === 'ArrayExpression')
        for (const [i, item] of childrenOf(node).entries()) add(item, [...path, String(i)])
      else for (const child of childrenOf(node)) visit(child, path)
    }
    const root = parseScript(source)
    if (root) visit(root, [])
    this.#byScript.set(script, found)
    return found
  }
}

const keyOf = (node: AnyNode): string =>
  node.type === 'MemberExpression' ? keyOf(node.property) : String(Object(node).name ?? Object(node).value)
