/** Style sheet for the frame around the diagram, and for the selected step in it. */
export const stepStyle = `
.pn-screen { display: grid; grid-template-columns: minmax(0, 1fr); border: 1px solid var(--pn-border); border-radius: 6px; overflow: hidden; }
.pn-screen.pn-columns { grid-template-columns: minmax(0, 1fr) var(--pn-panel); }
.pn-panel { display: flex; flex-direction: column; border-top: 1px solid var(--pn-border); }
.pn-columns > .pn-panel { max-height: 480px; min-height: 100%; border-top: 0; border-left: 1px solid var(--pn-border); }
.pn-stepper { padding: 8px 12px 6px; font-size: 12px; }
/* The text flows around the buttons, as long as its output element is inline. */
.pn-toolbar { float: right; margin: -3px -6px -4px 6px; display: flex; gap: 2px; }
.pn .pn-stepper [aria-disabled=true] { opacity: .35; cursor: default; }
/* Room for two lines, so that the state below stays in its place from step to step. */
.pn-happening { display: block; min-height: 36px; margin-top: 3px; font-size: 13px; line-height: 18px; overflow-wrap: anywhere; }
.pn-screen:not(.pn-columns) .pn-happening { min-height: 18px; }
.pn-after { padding: 4px 12px 10px; overflow: auto; } .pn-after > :not(:first-child) { margin-top: 12px !important; }
.pn-after .pn-picture { padding: 0; overflow: visible; } .pn-after .pn-picture > .pn-muted { display: none; }
.pn-screen:not(.pn-columns) .pn-after .pn-picture { display: flex; flex-wrap: wrap; gap: 8px 32px; }
.pn-screen:not(.pn-columns) .pn-after figure { flex: 0 1 100%; min-width: 0; margin-top: 4px; }
.pn-screen:not(.pn-columns) .pn-after figure:has(table) { flex-basis: auto; }
.pn-steprule { font-size: 12px !important; overflow-wrap: anywhere; } .pn-steprule:empty { display: none; } .pn .pn-steprule button { text-align: left; white-space: normal; }
.pn-order { padding: 2px 8px !important; border-left: 3px double var(--pn-focus) !important; font-size: 12px !important; }

.pn-summary { display: grid; grid-template-columns: fit-content(40%) minmax(0, 1fr); gap: 7px 12px; }
.pn .pn-summary dt, .pn .pn-summary dd { font-size: 12px; line-height: 17px; } .pn-summary dt { font-weight: 600; }
.pn-summary dd { display: flex; flex-wrap: wrap; gap: 0 12px; }
.pn-columns .pn-summary .pn-stateof { flex-basis: 100%; }
.pn-summary .pn-stateof { font-size: 12px; color: var(--pn-fg); }
.pn-field { display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: 2; overflow: hidden; overflow-wrap: anywhere; }
.pn .pn-summary mark { background: var(--pn-changed); border-radius: 2px; }

.pn-operations ul { position: relative; } .pn-operations li { padding-bottom: 6px; cursor: pointer; }
.pn-operations ul::after { content: ''; position: absolute; top: 0; bottom: 0; left: calc(var(--pn-at) - 1px); border-left: 1px dashed var(--pn-focus); }
/* A label begins above its bar, or as much further left as it needs. */
.pn .pn-operations p { display: flex; font-size: 12px; } .pn-operations li p::before { content: ''; flex: 0 1000 var(--pn-from); }
.pn-operations p > span { position: relative; flex: none; max-width: 100%; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.pn-operations i { display: block; height: 0; min-width: 4px; translate: -1px; border-top: 7px solid var(--pn-muted); border-radius: 2px; }
.pn-operations .pn-conflicting { border-top-color: var(--pn-bad); border-top-width: 9px; } .pn-operations .pn-unanswered { border-top-style: dotted; }
`
