/** Icon of a verdict: a check mark, a cross or a question mark. */

import type { Tone } from '../../../server/common/wording/headline.js'
import { Icon } from '../icons.js'

const names = { good: 'ok', bad: 'wrong', open: 'unknown' } as const satisfies Record<Tone, string>

export const ToneIcon = ({ tone, size = 16 }: { tone: Tone; size?: number }) => <Icon name={names[tone]} size={size} />
