/** Style sheet for a dependency cycle. The arrows are borders, so that they follow the text when it wraps. */
export const cycleStyle = `
.pn-cycle { max-height: 400px; margin-bottom: 10px; overflow: auto; }
.pn .pn-cycle ol { position: relative; margin: 0; padding: 0 0 0 24px; list-style: none; font-size: 12px; line-height: 18px; overflow-wrap: anywhere; }
.pn .pn-cycle p { position: relative; margin: 0; }
.pn .pn-cycle p:first-child { display: flex; gap: 10px; align-items: baseline; }
.pn-cycle b { flex: none; box-sizing: border-box; width: 34px; border: 2px solid var(--pn-bad); border-radius: 11px; text-align: center; }
.pn .pn-cycle p + p { padding: 4px 0 4px 60px; }
.pn-cycle ol::before, .pn-cycle ol::after, .pn-cycle p + p::before, .pn-cycle li:not(:last-child) p + p::after { content: ''; position: absolute; border: 0 solid var(--pn-bad); }
.pn-cycle li p + p::before { top: 0; bottom: 2px; left: 16px; border-left-width: 2px; }
.pn .pn-cycle li:not(:last-child) p + p::after { bottom: 2px; left: 13px; width: 6px; height: 6px; border-width: 0 2px 2px 0; rotate: 45deg; }
/* The way back: from below the last transaction, up the left side, into the first one. */
.pn-cycle li:last-child p + p::before { bottom: 8px; left: -20px; box-sizing: border-box; width: 38px; border-width: 0 2px 2px 0; border-radius: 0 0 6px 6px; }
.pn .pn-cycle ol::before { top: 10px; bottom: 8px; left: 4px; width: 17px; border-width: 2px 0 2px 2px; border-radius: 6px 0 0 6px; }
.pn .pn-cycle ol::after { top: 7px; left: 14px; width: 6px; height: 6px; border-width: 2px 2px 0 0; rotate: 45deg; }
`
