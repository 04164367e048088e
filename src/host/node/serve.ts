/** `npm run serve`: a cluster without a page, for real kubectl. */
import { setBugHandler } from '../../base/bug.ts';
import { createWorld } from '../../engine/world/world.ts';
import { openApi, PLAIN_HTTP_WARNING } from './api-server.ts';
import { SERVE_COMMAND } from './cli-commands.ts';
import { Cluster } from './cluster.ts';
import { type CommandLine, reportFailure, parseCommandLine, parsePort } from './command-line.ts';
import { serveControlQueries } from './control.ts';
import { logError } from './http-server.ts';
import { formatShellLines, kubeconfigLines, writeKubeconfig } from './kubeconfig.ts';
import type { Speed } from './pace.ts';
import { ScenarioFile } from './scenario-file.ts';
import { servedWorld } from './served-world.ts';

/**
 * kubectl reckons ages by its own clock. A world whose time runs faster than the wall's must begin so much earlier that it stays in the past; one that keeps pace only
 * needs room for the milliseconds by which a request takes it ahead.
 */
const BEHIND_IN_S = 2;
const BEHIND_HURRIED_IN_S = 24 * 3600;
const BOOT_IN_S = 12;

type Flags = CommandLine<typeof SERVE_COMMAND>['values'];

interface Settings {
  readonly port: number;
  readonly seed: number;
  readonly speed: Speed;
  readonly world: ReturnType<typeof servedWorld>;
  readonly isControlled: boolean;
  readonly backing: string;
  readonly scenario: ScenarioFile | undefined;
}

function settingsFrom(values: Flags): Settings {
  const port = parsePort(values.port);
  const seed = Number(values.seed);
  if (!Number.isSafeInteger(seed)) throw new Error(`--seed is "${values.seed}"; give a whole number.`);
  const isControlled = values.control;
  const scenario = values.scenario === undefined ? undefined : new ScenarioFile(values.scenario);
  return {
    port,
    seed,
    speed: speedOf(values.speed ?? (isControlled ? 'max' : '1')),
    world: servedWorld(values, scenario?.preset),
    isControlled,
    backing: values.real ? 'offline' : isControlled ? 'kwok' : 'whole',
    scenario,
  };
}

function speedOf(text: string): Speed {
  if (text === 'max') return text;
  const speed = Number(text);
  if (!(speed > 0 && speed <= 1000)) throw new Error(`--speed is "${text}"; use 1, 10 or max.`);
  return speed;
}

async function run(flags: Flags): Promise<void> {
  const { port, seed, speed, world, isControlled, scenario, backing } = settingsFrom(flags);
  const behindInS = speed === 1 ? BEHIND_IN_S : BEHIND_HURRIED_IN_S;
  const epochSeconds = Math.floor(Date.now() / 1000) - BOOT_IN_S - behindInS;
  const preset = JSON.stringify({ ...world, epochSeconds, backing });
  scenario?.check(createWorld(preset, seed));
  const cluster = new Cluster({ preset, seed, speed, scenario });
  const { server, access } = await openApi(cluster, port, flags['plain-http']);
  const kubeconfig = writeKubeconfig(access);
  if (flags['plain-http']) process.stderr.write(PLAIN_HTTP_WARNING);
  if (!isControlled) {
    process.stdout.write(formatShellLines(kubeconfigLines(kubeconfig)));
    return;
  }
  process.stdout.write(`${JSON.stringify({ kubeconfig })}\n`);
  await serveControlQueries(cluster);
  cluster.close();
  server.closeAllConnections();
  server.close();
}

/** Runs the `serve` command. `name` is how the user invoked it, for help and error messages. */
export async function serveCluster(args: readonly string[], name: string): Promise<void> {
  const command = { ...SERVE_COMMAND, name };
  setBugHandler(logError);
  try {
    await run(parseCommandLine(command, args).values);
  } catch (error) {
    reportFailure(command, error);
  }
}
