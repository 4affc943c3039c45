/** The names of the metrics of a simulation, for readers. */

import { filled, metricOf } from '../report/simulation/metrics.js'
import { withArticle } from '../util/amounts.js'

/** Many names of roles, such as `etcd`, have no plural. */
const nodesOf = (role: string): string => (/node$/i.test(role) ? `${role}s` : `${role} nodes`)

/** Returns the name as correct English: `busy at an instance` for `busy at a instance`. */
export function titleOf(name: string): string {
  const { metric, names } = metricOf(name)
  const [role, ...others] = names
  if (metric.includes('a <role>')) return filled(metric.replace('a <role>', '<role>'), [withArticle(role)])
  if (metric.includes('<role>s')) return filled(metric.replace('<role>s', '<role>'), [nodesOf(role), ...others])
  return name
}
