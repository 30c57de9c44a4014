package io.paddock.server;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;

/** One slice for each source file of the {@code chosen} classes. */
public record SourceFiles(DescribedPredicate<JavaClass> chosen) implements SliceAssignment {

    @Override
    public SliceIdentifier getIdentifierOf(JavaClass type) {
        if (!chosen.test(type)) {
            return SliceIdentifier.ignore();
        }
        JavaClass outermost = type;
        while (outermost.getEnclosingClass().isPresent()) {
            outermost = outermost.getEnclosingClass().get();
        }
        return SliceIdentifier.of(outermost.getName());
    }

    @Override
    public String getDescription() {
        return "the source files of classes that " + chosen.getDescription();
    }
}
