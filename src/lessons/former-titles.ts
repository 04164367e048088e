import titles from './former-titles.json';

const FORMER_TITLES: ReadonlyMap<string, readonly string[]> = new Map(Object.entries(titles));

/** A lesson's titles in earlier releases. Links and saved work identify the lesson's branch by its title. */
export const formerTitlesOf = (id: string): readonly string[] => FORMER_TITLES.get(id) ?? [];
