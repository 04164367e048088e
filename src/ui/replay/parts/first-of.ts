/** The value of the first rule that applies. */
export const firstOf = <Value>(rules: readonly (readonly [boolean, Value])[], otherwise: Value): Value =>
  rules.find(([applies]) => applies)?.[1] ?? otherwise;
