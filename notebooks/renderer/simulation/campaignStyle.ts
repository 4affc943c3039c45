/** Style sheet for reports of simulations. */
export const campaignStyle = `
.pn-key-figures { margin: 8px 0; }
.pn-key-figures dl { display: flex; flex-wrap: wrap; gap: 6px 32px; margin: 0 0 6px; }
.pn-key-figures dd { margin: 0; font-size: 16px; line-height: 22px; font-weight: 600; white-space: nowrap; }
.pn .pn-key-figures :is(dt, small, p) { margin: 0; font-size: 12px; font-weight: 400; color: var(--pn-muted); }
/* The buttons of the plots, which are loaded later, appear in one line with that of the details. */
.pn-results { display: flex; flex-wrap: wrap; gap: 0 10px; align-items: center; }
.pn-results > .pn-drawing { display: contents; }
.pn-results > .pn-drawing > .pn-plots { flex-basis: 100%; min-width: 0; margin: 6px 0 4px; }
.pn-results .pn-unfolded, .pn-results > .pn-foot + div { order: 1; flex-basis: 100%; min-width: 0; }
.pn-results > .pn-foot + div { order: 2; }
.pn-simulation .pn-verdicts td:last-child { text-align: left; }
.pn-causes > div { padding: 4px 0; border-bottom: 1px solid var(--pn-border); }
.pn-causes details { margin-top: 4px; } .pn-causes details > summary { cursor: pointer; }
.pn-causes details > code { display: block; margin: 2px 0 2px 14px; overflow-wrap: anywhere; }
`
