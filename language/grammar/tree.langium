// The syntax tree. All properties are optional except lists and flags, because the tree of an incomplete file is incomplete.

interface Document {
    imports: Import[]
    name?: string
    title?: string
    elements: Element[]
}
interface Import { path?: string }
type Element =
    Constant | KindDeclaration | TypeDeclaration | Component | Connection | Flow | Scenario | Expectation | View | Tag | Environment | Defaults;
// `defaults: assumed`
interface Defaults { assumed: boolean }

// ── Kinds ────────────────────────────────────────────────
interface KindDeclaration {
    abstract: boolean
    name?: string
    base?: @KindDeclaration
    members: KindMember[]
}
interface TypeDeclaration {
    name?: string
    type?: Type
}
type KindMember = PropertyDeclaration | MetricDeclaration | OperationDeclaration | PartDeclaration | Member;
interface PropertyDeclaration {
    name?: string
    type?: Type
    default?: Value
}
interface MetricDeclaration {
    name?: string
    type?: Type
}
interface OperationDeclaration { name?: string }
interface PartDeclaration {
    name?: string
    // The property with the number of parts, when there are several.
    count?: @PropertyDeclaration
}
interface Type { options: TypeOption[] }
type TypeOption = ListType | RecordType | NamedType;
interface ListType { of?: Type }
interface RecordType { fields: FieldType[] }
interface NamedType {
    // A type or a kind. Any other word that is not a built-in type is a member of an enumeration, and refers to itself.
    word?: @Meaning
    lower?: Quantity
    upper?: Quantity
    ranged: boolean
    per?: string
    parameters: FieldType[]
}
type Meaning = TypeDeclaration | KindDeclaration | NamedType;
interface FieldType {
    name?: string
    type?: Type
    default?: Value
}

// ── Components and values ────────────────────────────────
interface Component {
    kind?: @KindDeclaration
    name?: string
    title?: string
    members: (Member | Override)[]
}
type Member = Property | Flow | Component | Connection;
interface Property {
    assumed: boolean
    declaration?: @PropertyDeclaration
    value?: Value
}

type Value =
    Text | Quantity | TimeOfDay | Flag | Everything | KindSelector | TagSelector | Call | Condition | NameValue | List | Entries | Per |
    Calculation | Parenthesized;
interface Text { text?: string }
interface Quantity { literal?: string }
interface TimeOfDay { literal?: string }
interface Flag { value?: string }
interface Everything { star?: string }
interface KindSelector { kinds: @KindDeclaration[] }
interface TagSelector { tags: @Tag[] }
interface Call {
    function?: @NamedType
    arguments: Argument[]
}
interface Argument {
    parameter?: @FieldType
    value?: Value
}
interface Condition { test?: Expectation }
interface NameValue { path?: Path }
interface List { items: Value[] }
interface Entries { entries: Entry[] }
interface Entry {
    key?: @Key
    operation?: @OperationDeclaration
    value?: Value
}
// The key of a map from text, and one that declares an endpoint, refers to its own entry.
type Key = FieldType | NamedType | Component | OperationDeclaration | Entry;
interface Per {
    amount?: Value
    unit?: string
}
// `a + b * c`. A complete one has one operand more than operators.
interface Calculation {
    operands: Value[]
    operators: string[]
}
interface Parenthesized { value?: Value }
interface Constant {
    name?: string
    value?: Value
}

// `name`, `receiver.name`, `receiver.name(2)`.
interface Path {
    receiver?: Path
    target?: @Named
    index?: Quantity
}
// The document represents the flow `default`, which the connections form when the design declares no flow. A property represents its value,
// in the body of the kind that declares it.
type Named = Component | Flow | Scenario | PartDeclaration | NamedType | Document | PropertyDeclaration | Constant | Entry | OperationDeclaration | Tag;

// ── Flows ────────────────────────────────────────────────
interface Flow {
    body: boolean
    name?: string
    title?: string
    properties: Property[]
    steps: Step[]
}
type Step = Parallel | Chance | Repeat | Transaction | Connection;
interface Parallel {
    body: boolean
    steps: Step[]
}
interface Chance {
    body: boolean
    isElse: boolean
    probability?: Value
    steps: Step[]
}
interface Repeat {
    body: boolean
    times?: Value
    steps: Step[]
}
interface Transaction {
    body: boolean
    database?: Path
    steps: Step[]
}
interface Connection {
    assumed: boolean
    from?: Path
    hops: Hop[]
    handlers: Handler[]
}
// An operation that the kind of the callee declares, an entry flow of a composite kind, or an endpoint.
type Operation = OperationDeclaration | Flow | Entry;
interface Hop {
    arrow?: string
    to?: Path
    operation?: @Operation
    label?: string
    options: Property[]
}
interface Handler {
    event?: string
    hops: Hop[]
}

// ── Scenarios, expectations, views ───────────────────────
interface Scenario {
    body: boolean
    name?: string
    title?: string
    properties: Property[]
    assignments: Assignment[]
    events: Event[]
    expectations: Expectation[]
}
interface Event {
    time?: Value
    fault?: Fault
    duration?: Value
}
interface Fault {
    action?: string
    target?: Path
    arrow?: string
    other?: Path
    amount?: Value
    share?: Value
    flaw?: string
    // `slow X to 5s`
    absolute: boolean
    everything: boolean
}
interface Expectation {
    assumed: boolean
    metric?: @MetricDeclaration
    subject?: Path
    comparison?: string
    limit?: Value
    // `in any 5m`
    window?: Value
    // The part of a scenario that it covers.
    after?: Value
    until?: Value
}
interface View {
    body: boolean
    name?: string
    title?: string
    properties: Property[]
}
interface Tag {
    name?: string
    title?: string
    properties: Property[]
}

// ── Environments ─────────────────────────────────────────
interface Environment {
    name?: string
    title?: string
    members: EnvironmentMember[]
}
type EnvironmentMember = Assignment | Override | Omission;
// `peak = 0.1x`
interface Assignment {
    declares: boolean
    constant?: @Constant
    value?: Value
}
// `api { replicas: 1  without scaling }`
interface Override {
    body: boolean
    target?: Path
    properties: Property[]
    removals: Removal[]
}
interface Removal { declaration?: @PropertyDeclaration }
// `without firewall, audit`
interface Omission { targets: Path[] }
