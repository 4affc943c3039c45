/** Reports, traces and cards as text, for terminals and for viewers that do not have the renderer. */
export { cardText } from './card.js'
export { frontierText } from './frontier.js'
export { plotsText } from './plot.js'
export { reportText } from './report.js'
export { textOfReport } from './reportTexts.js'
export { simulationText } from './simulation.js'
export { betweenColours, coloured, type Layout, plain, widest } from './style.js'
export { sweepText } from './sweep.js'
