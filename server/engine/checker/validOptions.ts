/** Validates the options of a check. */
import { withCure } from '../../../protocols/model/errorSubject.js'
import { type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import { validateOptions } from '../../../protocols/model/validation/validation.js'
import { keyText } from '../../common/wording/source.js'
import { fromFields } from '../following/writtenSteps.js'
import { type CheckOptions, checkFields } from '../search/index.js'
import { undeclaredDelays } from '../semantics/index.js'

/** @throws ProtocolError for the first invalid option */
export function validated(protocol: Protocol, options: CheckOptions): CheckOptions {
  const subject = `The check of "${protocol.name}"`
  validateOptions<CheckOptions>(subject, options, { ...checkFields(protocol), ...fromFields })
  refuseUndeclaredDelays(protocol, subject)
  if (options.milestones && options.order !== 'hunt')
    throw new ProtocolError(`${subject}: only a random search follows \`milestones\`. Set \`order: 'hunt'\`.`)
  const other = options.fixes && optionsWithoutRandomRuns.find((name) => rulesOutRandomRuns(options, name))
  if (other)
    throw new ProtocolError(
      `${subject}: \`fixes\` needs the random runs of a default check or a random search. Remove it, or \`${other}\`.`,
    )
  return options
}

function refuseUndeclaredDelays(protocol: Protocol, subject: string): void {
  const all = undeclaredDelays(protocol)
  if (all.length === 0) return
  const [{ role, name }] = all
  const error = new ProtocolError(
    `${subject}: the delay "${name}" of ${role} has no value, so XState would not wait at all. Give it one in the ` +
      `machine's \`delays\`, or in the protocol: delays: { ${keyText(name)}: 1000 }.`,
  )
  throw withCure(error, { kind: 'declareDelays', names: [...new Set(all.map((each) => each.name))] })
}

const optionsWithoutRandomRuns = [
  'order',
  'from',
  'complete',
  'everyFailure',
  'checkpoint',
  'cluster',
  'reductions',
] as const

const rulesOutRandomRuns = (options: CheckOptions, name: keyof CheckOptions): boolean =>
  name === 'reductions'
    ? options.reductions === 'none' || options.reductions === 'verify'
    : Boolean(options[name]) && options[name] !== 'breadth-first' && options[name] !== 'hunt'
