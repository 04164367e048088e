/** Paints one frame of an exported video: the scene and its caption. */
import type { Translate } from '../../kit/i18n.ts';
import { formatClock } from '../../kit/template.ts';
import { type StoryStep, storyStepAt } from '../../narration/story-step.ts';
import { wrapText } from '../../storage/export/wrap.ts';

/** Every screen and every player takes it. */
export const VIDEO_FORMAT = { width: 1280, height: 720, framesPerSecond: 24 } as const;
/** The map has what the sentences leave. */
export const CAPTION_HEIGHT = 148;

const MARGIN = 40;
const WORDS = VIDEO_FORMAT.width - MARGIN * 2;
const INK = '#12171f';
const SECOND = '#3b4554';
const RULE = '#d8dee7';

export function paintFrame(
  paint: CanvasRenderingContext2D,
  map: CanvasImageSource,
  {
    us,
    storySteps,
    t,
  }: { readonly us: number; readonly storySteps: readonly StoryStep[]; readonly t: Translate },
): void {
  const { width, height } = VIDEO_FORMAT;
  const top = height - CAPTION_HEIGHT;
  paint.fillStyle = '#ffffff';
  paint.fillRect(0, 0, width, height);
  paint.drawImage(map, 0, 0, width, top);
  paint.fillStyle = '#ffffff';
  paint.fillRect(0, top, width, CAPTION_HEIGHT);
  paint.fillStyle = RULE;
  paint.fillRect(0, top, width, 1);
  const storyStep = storyStepAt(storySteps, us);
  const family = getComputedStyle(document.body).fontFamily;
  const line = (text: string, y: number, { size, weight, colour }: Look): void => {
    paint.font = `${weight} ${size}px ${family}`;
    paint.fillStyle = colour;
    paint.fillText(text, MARGIN, y);
  };
  paint.textBaseline = 'alphabetic';
  paint.textAlign = 'right';
  paint.font = `500 16px ${family}`;
  paint.fillStyle = SECOND;
  // Microseconds would flicker.
  paint.fillText(`${formatClock(us).split(' ')[0]} s`, width - MARGIN, top + 30);
  paint.textAlign = 'left';
  if (storyStep === undefined) return;
  line(t(`story.chapter.${storyStep.chapter}`), top + 30, { size: 16, weight: 500, colour: SECOND });
  let y = top + 64;
  for (const [text, look, step] of [
    [t.say(storyStep.what), { size: 26, weight: 600, colour: INK }, 32],
    [t.say(storyStep.why), { size: 20, weight: 400, colour: SECOND }, 26],
  ] as const) {
    paint.font = `${look.weight} ${look.size}px ${family}`;
    for (const piece of wrapText(text, WORDS, (words) => paint.measureText(words).width)) {
      line(piece, y, look);
      y += step;
    }
  }
}

interface Look {
  readonly size: number;
  readonly weight: number;
  readonly colour: string;
}
