import type { Rule } from '../rule.js'

/** A part of a machine or a protocol that the editor cannot understand from its text. */
export const notFollowed: Rule = {
  code: 'PN130',
  name: 'not-followed',
  severity: 'hint',
  *find({ index }) {
    for (const { source, start, end, reason } of index.unfollowed) {
      const message = `The editor cannot analyse this code, because ${reason}. Completions and warnings that depend on it are missing. Checks are not affected.`
      yield { source, start, end, message }
    }
  },
}
