/** Runs a request's commands in a new simulated cluster, and draws the last one. */
import { sep } from 'node:path';
import { forbidSandbox } from '../../../src/host/worker/forbid-sandbox.ts';
import { SessionHost } from '../../../src/host/worker/session-host.ts';
import type { JournalEntry } from '../../../src/protocol/action.ts';
import { animatedSvg } from '../../../src/ui/figure/animated-svg.ts';
import { type Figure, figureStepsOf } from '../../../src/ui/figure/figure.ts';
import { type HeadlessRun, openHeadlessRun } from '../../../src/ui/figure/headless-run.ts';
import { altTextOf, imageMarkdown, mermaidMarkdown } from '../../../src/ui/figure/markdown.ts';
import { mermaidOf } from '../../../src/ui/figure/mermaid.ts';
import { plainText } from '../../../src/ui/figure/plain-text.ts';
import { playRun } from '../../../src/ui/figure/play-run.ts';
import { sequenceOf } from '../../../src/ui/figure/sequence.ts';
import { stillSvg } from '../../../src/ui/figure/still-svg.ts';
import { loadCatalog } from '../../../src/ui/kit/catalog.ts';
import { translatorFor } from '../../../src/ui/kit/i18n.ts';
import { loadDiagnosis } from '../../../src/ui/narration/diagnosis-at.ts';
import type { StoryStep } from '../../../src/ui/narration/story-step.ts';
import { actionStory } from '../../../src/ui/replay/action-story.ts';
import { readCommand } from '../../../src/ui/replay/command/exchanges.ts';
import { exportFigure } from './export-figure.ts';
import { InputError } from './failure.ts';
import type { FigureRequest } from './request.ts';

export interface DrawnFigure {
  /** An SVG, or a Mermaid diagram. */
  readonly content: string;
  readonly markdown: string;
  readonly warnings: readonly string[];
}

function indexOf(step: number | undefined, { steps }: Figure): number | undefined {
  if (step === undefined || step <= steps.length) return step && step - 1;
  const list = steps.map(({ what }, i) => `\n  ${i + 1}. ${plainText(what)}`).join('');
  throw new InputError(`There is no step ${step}. The steps are:${list}`);
}

/** The author may have forgotten a file or a setup command. */
const warningsOf = (story: readonly StoryStep[]): readonly string[] =>
  story.at(-1)?.ending === 'refused' ? ['The last command fails, and the figure shows that.'] : [];

function playWithoutSandbox(cluster: HeadlessRun, request: FigureRequest) {
  const journal: JournalEntry[] = [];
  const act: HeadlessRun['act'] = (action, atUs = cluster.trace.frontierUs) => {
    journal.push({ atUs, action });
    cluster.act(action, atUs);
  };
  const allow = forbidSandbox();
  try {
    const action = playRun({ ...cluster, act }, request.run);
    return { action, link: exportFigure(request, journal, cluster.trace.frontierUs) };
  } finally {
    allow();
  }
}

export async function drawFigure(request: FigureRequest): Promise<DrawnFigure> {
  const { run, format, out = '' } = request;
  const { locale = 'en' } = run;
  await Promise.all([loadCatalog(locale), loadDiagnosis()]);
  const t = translatorFor(locale);
  const cluster = openHeadlessRun((post) => new SessionHost(post), run.preset, run.seed);
  const { action, link } = playWithoutSandbox(cluster, request);
  const story = actionStory(cluster.trace, action, t);
  const warnings = warningsOf(story);
  if (format === 'mermaid') {
    const content = mermaidOf(sequenceOf(cluster.trace, action, story, t));
    return { content, markdown: mermaidMarkdown(content, link, t), warnings };
  }
  // A generated name in the command is replaced by that of the simulated object.
  const command = readCommand(cluster.trace, action)?.prompt.text ?? '';
  const figure = { command, locale, steps: figureStepsOf(cluster, story, t) };
  const index = indexOf(run.step, figure);
  return {
    content: format === 'animation' ? animatedSvg(figure, request) : stillSvg(figure, request, index),
    markdown: imageMarkdown(altTextOf(figure, index), out.replaceAll(sep, '/'), link),
    warnings,
  };
}
