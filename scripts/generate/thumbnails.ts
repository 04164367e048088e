/** `npm run thumbnails` draws the key frame of each lesson of the course, without its words. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseCommandLine } from '../../src/host/node/command-line.ts';
import { COURSE, type CourseEntry, FIRST_PAGE } from '../../src/lessons/course.ts';
import { translatorFor } from '../../src/ui/kit/i18n.ts';
import { SCENE_EXAMPLES, type SceneExample } from '../../src/ui/scene/testing/examples.ts';
import { playScene } from '../../src/ui/scene/testing/scene-harness.ts';
import { LESSONS, readLessonFolder } from '../build/lesson-files.ts';
import { loadStepPictures } from '../screens/load-step-pictures.ts';

const FOLDER = join(import.meta.dirname, '../../src/ui/learn/index/thumbnails');
/** Only larger text can be read in a thumbnail. */
const TEXT_MIN_IN_PX = 32;

const { positionals } = parseCommandLine({
  name: 'npm run thumbnails --',
  operands: '[lesson]...',
  description: "Redraw the thumbnails of the course on Learn's home page.",
  flags: [],
});
const { lessonPictures, stepPictures } = await loadStepPictures();
const settings = { t: translatorFor('en'), area: { width: 760, height: 475 }, shares: [1] };

async function keyFrameOf({ id, keyStep }: CourseEntry): Promise<string | undefined> {
  if (id === FIRST_PAGE) {
    const scene = playScene(SCENE_EXAMPLES['first-pod'] as SceneExample);
    const steps = scene.stepsIn(settings.t).filter(({ motion }) => motion.kind === 'summary');
    return stepPictures(scene, steps, settings)[0]?.svg;
  }
  const pictures = await lessonPictures(readLessonFolder(join(LESSONS, id)).lesson, settings);
  return pictures.find(({ step }) => step.what.code.endsWith(`.${keyStep}`))?.svg;
}

const simplified = (svg: string): string =>
  svg
    .replaceAll(/<text [^>]*font-size="([\d.]+)"[^>]*>.*?<\/text>/g, (text, size) =>
      Number(size) < TEXT_MIN_IN_PX ? '' : text,
    )
    .replaceAll(/<title>.*?<\/title>| (?:class|aria-[a-z]+|data-[a-z]+|role|xmlns|style)="[^"]*"/g, '')
    .replaceAll(/(\d\.\d{2})\d+/g, '$1')
    .replaceAll(/<g( opacity="1")?><\/g>/g, '')
    .replace(
      /^<svg width="\d+" height="\d+"(.*)<\/svg>$/s,
      '<svg xmlns="http://www.w3.org/2000/svg"$1</svg>\n',
    );

mkdirSync(FOLDER, { recursive: true });
for (const entry of COURSE.filter(({ id }) => positionals.length === 0 || positionals.includes(id))) {
  const svg = await keyFrameOf(entry);
  if (svg === undefined) throw new Error(`${entry.id} has no step "${entry.keyStep}" in the Cluster view.`);
  writeFileSync(join(FOLDER, `${entry.id}.svg`), simplified(svg));
}
