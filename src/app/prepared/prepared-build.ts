/** Finds and fetches the files that the build has prepared. Any of them may be missing. */
import { DEFAULT_WORLD } from '../../protocol/default-world.ts';
import type { PreparedBuild, PreparedRun } from '../../ui/session/prepared.ts';
import { BUILD_INFO, type BuildInfo } from './build-info.ts';
import { runFileOf, runsFileOf, worldFileOf } from './file-names.ts';

/** On a network that stalls, the page goes on without the file. */
const WAIT_MAX_IN_MS = 3_000;

const urlOf = ({ folder }: BuildInfo, file: string): string => new URL(folder + file, document.baseURI).href;

export async function fetchPrepared<T>(file: string, compression?: 'gzip'): Promise<T | undefined> {
  if (BUILD_INFO === undefined) return undefined;
  try {
    const response = await fetch(urlOf(BUILD_INFO, file), { signal: AbortSignal.timeout(WAIT_MAX_IN_MS) });
    if (!response.ok) return undefined;
    const body = compression
      ? response.body?.pipeThrough(new DecompressionStream(compression))
      : response.body;
    return (await new Response(body).json()) as T;
  } catch {
    return undefined;
  }
}

function preparedBuildOf(info: BuildInfo): PreparedBuild {
  const fetched = new Map<string, Promise<readonly PreparedRun[] | undefined>>();
  return {
    filesOf: ({ preset, seed }, run) =>
      seed === DEFAULT_WORLD.seed && info.presets.includes(preset)
        ? { world: urlOf(info, worldFileOf(preset)), run: run && urlOf(info, runFileOf(run)) }
        : undefined,
    async runOf(entrance, step = 1) {
      if (!fetched.has(entrance)) fetched.set(entrance, fetchPrepared(runsFileOf(entrance)));
      return (await fetched.get(entrance))?.findLast((run) => run.step <= step);
    },
  };
}

export const preparedBuild: PreparedBuild | undefined = BUILD_INFO && preparedBuildOf(BUILD_INFO);
