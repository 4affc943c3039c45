/** Entry of the file that draws the options of a trace. */
import { drawingOf } from '../../Lazy.js'
import { OptionsBar, type OptionsProps } from './OptionsBar.js'

export const drawing = drawingOf('', (props: OptionsProps) => <OptionsBar {...props} />)
