import './terminals'
import './tree'
import './architecture'

KindDeclaration returns KindDeclaration:
    abstract?='abstract'? 'kind' name=ID ('extends' base=[KindDeclaration:ID])? ('{' (members+=KindMember ','?)* '}')?;

TypeDeclaration returns TypeDeclaration: 'type' name=ID '=' type=Type;

KindMember returns KindMember: PropertyDeclaration | MetricDeclaration | OperationDeclaration | PartDeclaration | Member;

// Stored designs can have `deprecated "text"` before a property. It has no effect.
PropertyDeclaration returns PropertyDeclaration:
    ('deprecated' STRING)? 'property' name=KEY ':' type=Type ('=' default=Value)?;

MetricDeclaration returns MetricDeclaration: 'metric' name=KEY ':' type=Type;

OperationDeclaration returns OperationDeclaration: 'operation' name=ID;

PartDeclaration returns PartDeclaration: 'part' name=ID ('(' count=[PropertyDeclaration:ID] ')')?;

Type returns Type: options+=TypeOption ('|' options+=TypeOption)*;

TypeOption returns TypeOption: ListType | RecordType | NamedType;

ListType returns ListType: '[' of=Type ']';

RecordType returns RecordType: '{' fields+=FieldType (',' fields+=FieldType)* ','? '}';

NamedType returns NamedType:
    word=[Meaning:ID]
    (lower=Quantity ranged?='..' upper=Quantity?)?
    ('per' per=ID)?
    ('(' parameters+=FieldType (',' parameters+=FieldType)* ')')?;

FieldType returns FieldType: name=KEY ':' type=Type ('=' default=Value)?;
