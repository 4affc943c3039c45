/** Describes a set of states or messages by a few of their values. */
import type { ValuePattern } from '../../../common/wire/proof.js'

export const fits = (values: ValuePattern, pattern: ValuePattern): boolean =>
  Object.keys(pattern).every((key) => values[key] === pattern[key])

/**
 * Short patterns that fit the wanted items, and none of the others. Later keys are dropped first. An item is left out
 * if its values do not tell it from the others, or if it would take too many patterns.
 */
export function patternsOf(
  wanted: readonly ValuePattern[],
  others: readonly ValuePattern[],
  maxPatterns = wanted.length,
): ValuePattern[] {
  const isExact = (pattern: ValuePattern) => !others.some((other) => fits(other, pattern))
  let patterns: ValuePattern[] = []
  for (const item of wanted) {
    if (patterns.length === maxPatterns) break
    if (patterns.some((pattern) => fits(item, pattern)) || !isExact(item)) continue
    let pattern = item
    for (const key of Object.keys(item).reverse()) {
      const { [key]: _, ...shorter } = pattern
      if (isExact(shorter)) pattern = shorter
    }
    const addsItems = (earlier: ValuePattern) => wanted.some((each) => fits(each, earlier) && !fits(each, pattern))
    patterns = [...patterns.filter(addsItems), pattern]
  }
  return patterns
}
