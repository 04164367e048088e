import { FitAddon } from '@xterm/addon-fit';
import { type ITheme, Terminal as XTerm } from '@xterm/xterm';
import { colourAt } from '../../kit/theme-colours.ts';
import { observeResize } from '../../kit/resize.ts';

/** The last line: what is typed, or what the command waits for. `cursor` counts columns from its left end, −1 hides the cursor at the end. */
export interface LiveLine {
  /** With our own colours. */
  readonly text: string;
  /** Columns that the text takes. */
  readonly columns: number;
  readonly cursor: number;
}

/** An xterm that always shows a given transcript and one live line below it. */
export class TerminalScreen {
  readonly xterm: XTerm;
  private readonly fit = new FitAddon();
  private lines: readonly string[] = [];
  private live: LiveLine = { text: '', columns: 0, cursor: 0 };
  private cursorRow = 0;
  private readonly stopResize: () => void;

  constructor(host: HTMLElement, label: string) {
    this.xterm = new XTerm({
      fontFamily: getComputedStyle(document.documentElement).getPropertyValue('--font-mono').trim(),
      fontSize: 12,
      lineHeight: 1.35,
      cursorBlink: false,
      cursorStyle: 'block',
      cursorInactiveStyle: 'outline',
      convertEol: true,
      scrollback: 5_000,
      screenReaderMode: true,
      theme: themeOf(),
      minimumContrastRatio: 4.5,
    });
    this.xterm.loadAddon(this.fit);
    this.xterm.open(host);
    this.relabel(label);
    // It would say all of its text again at each repaint; who prints something says it (terminal-view.tsx).
    host.querySelector('.live-region')?.setAttribute('aria-live', 'off');
    this.stopResize = observeResize([host], () => this.refit());
  }

  relabel(label: string): void {
    this.xterm.textarea?.setAttribute('aria-label', label);
  }

  /** Takes the colours of the page's theme, and the size for a projector. */
  recolour(large: boolean): void {
    this.xterm.options.theme = themeOf();
    const fontSize = large ? 16 : 12;
    if (this.xterm.options.fontSize === fontSize) return;
    this.xterm.options.fontSize = fontSize;
    this.refit();
  }

  show(lines: readonly string[], live: LiveLine): void {
    const known = this.lines;
    const goesOn = known.length <= lines.length && known.every((line, i) => line === lines[i]);
    // Whoever looks ten times a second mostly sees the same: to write it again would lay out the whole terminal.
    const { text, columns, cursor } = this.live;
    const isSame = text === live.text && columns === live.columns && cursor === live.cursor;
    if (isSame && goesOn && known.length > 0 && known.length === lines.length) return;
    let out = this.eraseLive();
    if (!goesOn) out = '\x1b[2J\x1b[3J\x1b[H';
    for (const line of goesOn ? lines.slice(known.length) : lines) out += `${line}\r\n`;
    this.lines = lines;
    this.xterm.write(out + this.drawLive(live));
  }

  dispose(): void {
    this.stopResize();
    this.xterm.dispose();
  }

  /** A terminal wraps lines anew when its width changes, so everything is written again. */
  private refit(): void {
    const columns = this.xterm.cols;
    this.fit.fit();
    if (this.xterm.cols === columns) return;
    const { lines, live } = this;
    this.lines = [];
    this.cursorRow = 0;
    this.xterm.write('\x1b[2J\x1b[3J\x1b[H');
    this.show(lines, live);
  }

  private eraseLive(): string {
    return `${this.cursorRow > 0 ? `\x1b[${this.cursorRow}A` : ''}\r\x1b[0J`;
  }

  /** A space behind the text makes a full row wrap, so that the row of the cursor is always columns ÷ width. */
  private drawLive(live: LiveLine): string {
    const width = Math.max(1, this.xterm.cols);
    const cursor = live.cursor < 0 ? live.columns : live.cursor;
    const endRow = Math.floor(live.columns / width);
    this.cursorRow = Math.floor(cursor / width);
    this.live = live;
    const up = endRow - this.cursorRow;
    const place = `${up > 0 ? `\x1b[${up}A` : ''}\x1b[${(cursor % width) + 1}G`;
    return `${live.cursor < 0 ? '\x1b[?25l' : '\x1b[?25h'}${live.text} ${place}`;
  }
}

const colourOf = (name: string) => colourAt(document.body, name);

function themeOf(): ITheme {
  return {
    background: colourOf('--s1'),
    foreground: colourOf('--t2'),
    cursor: colourOf('--now'),
    cursorAccent: colourOf('--nowink'),
    selectionBackground: colourOf('--line2'),
    brightWhite: colourOf('--t1'),
    brightBlack: colourOf('--t3'),
  };
}
